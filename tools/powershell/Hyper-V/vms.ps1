# Finding, making and removing VMs.

function Get-VMHost {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnHyperV $PSCmdlet VMHost }
}

function New-MissingIdRefusal([guid] $Id) {
    New-Refusal ObjectNotFound ObjectNotFound "Hyper-V was unable to find a virtual machine with id `"$Id`"."
}

function Get-VM {
    [CmdletBinding()]
    param([Alias('VMName')] [string[]] $Name, [Alias('VMId')] [guid] $Id, [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(ValueFromPipeline)] [ValidateNotNull()] [psobject[]] $ClusterObject)
    process {
        $vms = @(Invoke-OnHyperV $PSCmdlet VirtualMachine -From $ClusterObject).Where({ -not $Id -or $_.Id -eq $Id })
        if ($Id -and -not $vms) { Write-Refusal $PSCmdlet (New-MissingIdRefusal $Id) $Id }
        $vms
    }
}

# Its memory is modelled: a VM of 2GB takes none of this machine's.
function New-VM {
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('VMName')] [string] $Name = 'New Virtual Machine', [long] $MemoryStartupBytes = 1GB,
        [ValidateRange(1, 2)] [int16] $Generation, [string] $SwitchName, [string] $Path, [string] $VHDPath,
        [string] $NewVHDPath, [uint64] $NewVHDSizeBytes = 127GB, [switch] $NoVHD,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $connection = Get-ConnectionOf $node
        if (@($VHDPath, $NewVHDPath, $NoVHD).Where({ $_ }).Count -gt 1) {
            throw (New-Refusal InvalidParameter InvalidArgument 'Give one of -VHDPath, -NewVHDPath and -NoVHD.')
        }
        $switch = if ($SwitchName) { Find-Switch $node $SwitchName }
        $disk = if ($NewVHDPath) { New-Disk $connection $NewVHDPath $NewVHDSizeBytes Dynamic }
        $file = $disk ? $disk.Path : $VHDPath ? (ConvertTo-DiskPath $VHDPath) : (Get-OwnDiskPath $Name)
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        Invoke-Task $connection POST vms @{
            name = $Name; memory_bytes = $MemoryStartupBytes; owner = $node.Name; modelled = $true
        }
        $vm = Find-ClusterObject $connection VirtualMachine $Name
        $hardware = Get-Given $PSCmdlet Generation
        if ($Path) { $hardware.Path = "$($Path.TrimEnd('\'))\$Name" }
        if ($NoVHD) { $hardware.Drives = @() }
        elseif ($disk -or $VHDPath -or $Generation -eq 1) { $hardware.Drives = , (New-Drive @() $file ($Generation -eq 1 ? 'IDE' : 'SCSI')) }
        if ($disk) { Add-Disk $connection $disk }
        Set-Hardware $vm $hardware
        if ($switch) { Set-Adapter (Get-Part $vm VMNetworkAdapter) @{ Switch = $switch.Name } }
        $vm
    }
}

function Remove-VM {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM, [switch] $Force)
    process {
        Invoke-OnHyperV $PSCmdlet VirtualMachine -From $VM {
            if (-not (Confirm-Change $PSCmdlet $args[0] -Ask)) { return }
            $paths = foreach ($drive in (Get-VmSetting $args[0]).Drives) { $drive.Path }
            Remove-ClusterObject $args[0] vms
            Remove-UnusedDisk (Get-Origin $args[0]).Connection $paths
        }
    }
}

# No VM has a replica: the answer is none, or that there is no such VM.
function Get-VMReplication {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [Alias('CimSession')] [psobject[]] $ComputerName)
    process { $null = Invoke-OnVm $PSCmdlet }
}
