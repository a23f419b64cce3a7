# Starting, stopping, saving and pausing VMs.

$StateAfter = @{
    start = 'Running'; resume = 'Running'; pause = 'Paused'; save = 'Saved'
    shutdown = 'Off'; 'force-shutdown' = 'Off'; 'turn-off' = 'Off'
}

# $Options has the parameters For, Delay and Timeout, the last two in seconds.
function Wait-Guest([object] $Machine, [Collections.IDictionary] $Options) {
    $clock = [Diagnostics.Stopwatch]::StartNew()
    while ($Options['For'] -eq 'IPAddress' ? -not $Machine.NetworkAdapters.Where({ $_.IPAddresses }) :
        "$($Machine.Heartbeat)" -notlike 'Ok*') {
        if ($Options['Timeout'] -gt 0 -and $clock.Elapsed.TotalSeconds -ge $Options.Timeout) {
            throw (New-Refusal Timeout OperationTimeout "The guest of '$Machine' has not responded in time.")
        }
        Start-Sleep -Seconds ($Options['Delay'] ? $Options.Delay : 0.5)
    }
}

function Invoke-VmMethod([Management.Automation.PSCmdlet] $Cmdlet, [string] $Method) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if ($bound['AsJob']) { return Invoke-AsJob $Cmdlet }
    Invoke-OnHyperV $Cmdlet VirtualMachine -From $bound['VM'] {
        param([object] $machine)
        if (-not (Confirm-Change $Cmdlet $machine -Ask:($Method -eq 'reset'))) { return }
        if ($machine.State -eq $StateAfter[$Method]) {
            Write-Caution $Cmdlet "'$machine' is $($machine.State) already."
        }
        else { Invoke-Verb $machine vms $Method }
        if ($bound['Wait']) { Wait-Guest $machine $bound }
        if ($bound['Passthru']) { $machine }
    }
}

$Methods = @{
    'Start-VM' = 'start'; 'Save-VM' = 'save'; 'Suspend-VM' = 'pause'; 'Resume-VM' = 'resume'
    'Remove-VMSavedState' = 'discard-saved-state'
}
foreach ($command in $Methods.Keys) {
    Add-Command $command {
        # .SYNOPSIS
        # Changes the state of a VM: starts, saves, pauses or resumes it, or discards its saved state.
        [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
        param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')]
            [string[]] $Name,
            [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
            [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
            [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM, [switch] $Passthru, [switch] $AsJob,
            [pscredential[]] $Credential)
        process { Invoke-VmMethod $PSCmdlet $Methods[$MyInvocation.MyCommand.Name] }
    }
}

function Stop-VM {
    # .SYNOPSIS
    # Shuts down the guest of a VM. -TurnOff cuts the power instead, and -Save saves the VM.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')]
        [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM,
        [switch] $Save, [switch] $TurnOff, [switch] $Force, [switch] $Passthru, [switch] $AsJob,
        [pscredential[]] $Credential)
    process {
        if ($Save -and $TurnOff) {
            $refusal = New-Refusal InvalidParameter InvalidArgument 'Give -Save or -TurnOff, not both.'
            return Write-Refusal $PSCmdlet $refusal
        }
        Invoke-VmMethod $PSCmdlet ($Save ? 'save' : $TurnOff ? 'turn-off' : $Force ? 'force-shutdown' : 'shutdown')
    }
}

function Restart-VM {
    # .SYNOPSIS
    # Resets a VM without shutting down its guest. With -Wait, it returns when the guest responds.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')]
        [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM,
        [switch] $Force, [switch] $Passthru, [switch] $AsJob, [pscredential[]] $Credential,
        [switch] $Wait, [ValidateSet('Heartbeat', 'IPAddress')] [string] $For, [uint16] $Delay,
        [Alias('TimeoutSec')] [int] $Timeout)
    process { Invoke-VmMethod $PSCmdlet reset }
}

function Wait-VM {
    # .SYNOPSIS
    # Waits until the guest of a VM has a heartbeat or an IP address.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'Name')] [psobject[]] $VMName, [switch] $Passthru,
        [ValidateSet('Heartbeat', 'IPAddress')] [string] $For, [uint16] $Delay, [int] $Timeout,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Wait-Guest $machine $PSCmdlet.MyInvocation.BoundParameters
            if ($Passthru) { $machine }
        }
    }
}
