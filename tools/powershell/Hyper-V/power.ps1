# Starting, stopping, saving and pausing VMs.

$StateAfter = @{ start = 'Running'; resume = 'Running'; pause = 'Paused'; save = 'Saved'; shutdown = 'Off'; 'force-shutdown' = 'Off'; 'turn-off' = 'Off' }

function Invoke-VmMethod([Management.Automation.PSCmdlet] $Cmdlet, [string] $Method) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if ($bound['AsJob']) { return Invoke-AsJob $Cmdlet }
    Invoke-OnHyperV $Cmdlet VirtualMachine -From $bound['VM'] {
        param([object] $machine)
        if (-not (Confirm-Change $Cmdlet $machine -Ask:($Method -eq 'reset'))) { return }
        if ($machine.State -eq $StateAfter[$Method]) { Write-Caution $Cmdlet "'$machine' is $($machine.State) already." }
        else { Invoke-Verb $machine vms $Method }
        if ($bound['Passthru']) { $machine }
    }
}

$Methods = @{
    'Start-VM' = 'start'; 'Save-VM' = 'save'; 'Suspend-VM' = 'pause'; 'Resume-VM' = 'resume'
    'Remove-VMSavedState' = 'discard-saved-state'
}
foreach ($command in $Methods.Keys) {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
        param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')] [string[]] $Name,
            [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
            [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
            [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM, [switch] $Passthru, [switch] $AsJob, [pscredential[]] $Credential)
        process { Invoke-VmMethod $PSCmdlet $Methods[$MyInvocation.MyCommand.Name] }
    }
}

function Stop-VM {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM,
        [switch] $Save, [switch] $TurnOff, [switch] $Force, [switch] $Passthru, [switch] $AsJob, [pscredential[]] $Credential)
    process {
        if ($Save -and $TurnOff) {
            return Write-Refusal $PSCmdlet (New-Refusal InvalidParameter InvalidArgument 'Give -Save or -TurnOff, not both.')
        }
        Invoke-VmMethod $PSCmdlet ($Save ? 'save' : $TurnOff ? 'turn-off' : $Force ? 'force-shutdown' : 'shutdown')
    }
}

function Restart-VM {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM,
        [switch] $Force, [switch] $Passthru, [switch] $AsJob, [pscredential[]] $Credential)
    process { Invoke-VmMethod $PSCmdlet reset }
}
