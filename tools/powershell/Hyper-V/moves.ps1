# Moving VMs and their files.

# All files of the VM go to the volume that the path is on.
function Move-Storage([object] $Machine, [string] $Path) {
    if ((ConvertTo-WindowsPath $Path) -notmatch "^$([regex]::Escape($Constants.VolumesRoot))\\([^\\]+)") {
        throw (New-Refusal InvalidParameter InvalidArgument "'$Path' is not below $($Constants.VolumesRoot).")
    }
    Invoke-Verb $Machine vms move-storage @{ to = $Matches[1] }
}

function Move-VMStorage {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM,
        [Parameter(Mandatory, Position = 1)] [string] $DestinationStoragePath, [switch] $AsJob, [pscredential[]] $Credential)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnHyperV $PSCmdlet VirtualMachine -From $VM {
            if (-not (Confirm-Change $PSCmdlet $args[0])) { return }
            Move-Storage $args[0] $DestinationStoragePath
        }
    }
}

# A running VM migrates live, and any other moves with its saved state.
function Get-MoveRequest([object] $Machine, [psobject] $Destination) {
    @{ to = (Find-Computer $Destination -EvenDown).Name; type = $Machine.State -eq 'Running' ? 'live' : 'quick' }
}

function Move-VM {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Parameter(Mandatory)] [Alias('DestinationCimSession')] [psobject] $DestinationHost, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $IncludeStorage, [string] $DestinationStoragePath, [pscredential] $DestinationCredential, [switch] $Passthru, [switch] $AsJob,
        [pscredential[]] $Credential)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            Invoke-Verb $machine vms migrate (Get-MoveRequest $machine $DestinationHost)
            if ($DestinationStoragePath -and $machine.Path -notlike "$($DestinationStoragePath.Split('\')[0..2] -join '\')\*") {
                Move-Storage $machine $DestinationStoragePath
            }
            if ($Passthru) { $machine }
        }
    }
}

function Compare-VM {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Parameter(Mandatory)] [Alias('DestinationCimSession')] [psobject] $DestinationHost, [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential] $DestinationCredential, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            $request = Get-MoveRequest $machine $DestinationHost
            $answer = Invoke-Api (Get-Origin $machine).Connection POST vms, $machine.Name, check-migration $request
            $problems = foreach ($check in $answer.failed_checks) {
                [pscustomobject] @{ Message = $check.message; MessageId = $check.return_value.value; Source = $machine }
            }
            [pscustomobject] @{ VM = $machine; OperationType = 'MoveVirtualMachine'; Destination = $request.to; Incompatibilities = @($problems) }
        }
    }
}
