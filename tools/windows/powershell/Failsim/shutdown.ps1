# Restarts and shuts down computers. As on Windows, these cmdlets do not protect the quorum.

# $Verb is stop or restart. Returns when the computer has begun to shut down.
function Invoke-ComputerShutdown([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node, [string] $Verb) {
    $isLocal = $Node.Name -in $env:FAILSIM_ENDS_WITH, $env:FAILSIM_IN_SESSION
    if ($isLocal -and $Cmdlet.MyInvocation.BoundParameters['Wait']) {
        $message = "$Node is not restarted, because -Wait cannot be used for the computer that the script runs on."
        throw (New-Refusal CannotWaitLocalComputer InvalidOperation $message)
    }
    Invoke-NodeVerb (Get-Origin $Node).Connection $Verb $Node '--force', '--no-wait'
}

# Returns when WinRM answers again. $Seconds is -1 for the longest wait, which is a day.
function Wait-ComputerRestart([object[]] $Nodes, [int] $Seconds) {
    $connection = (Get-Origin $Nodes[0]).Connection
    $names = [string[]] $Nodes.ForEach({ "node-$((Get-Origin $_).Row.id)" })
    $limit = $Seconds -lt 0 ? 86400 : [math]::Clamp($Seconds, 1, 86400)
    try {
        if ($connection.Http) {
            $condition = $names.ForEach({ "node($_).computer == On" }) -join ' and '
            Invoke-Launcher $connection wait, '--timeout', "${limit}s", $condition
        }
        else { $null = Invoke-Api $connection POST shutdown @{ awaited = $names; seconds = $limit } }
    }
    catch [ApplicationException] {
        if ($_.Exception.Data['Code'] -ne 1460) { throw }
        $global:Error.RemoveAt(0)
        $message = "The restart of $($Nodes -join ', ') did not finish within the time-out period."
        throw (New-Refusal RestartComputerTimeout OperationTimeout $message)
    }
}

function Restart-Computer {
    # .SYNOPSIS
    # Restarts the computers of nodes, all at once. Only -Wait makes it wait until WinRM answers.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [psobject[]] $ComputerName, [switch] $Force, [switch] $Wait,
        [ValidateSet('Wmi', 'WinRM', 'PowerShell')] [string] $For, [Alias('TimeoutSec')] [int] $Timeout = -1,
        [int] $Delay, [pscredential] $Credential, [ValidateSet('DCOM', 'WSMan')] [string] $Protocol,
        [string] $WsmanAuthentication)
    process {
        $restarting = Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            if (-not (Confirm-Change $PSCmdlet $node)) { return }
            Invoke-ComputerShutdown $PSCmdlet $node restart
            $node
        }
        if ($Wait -and $restarting) { Invoke-Step $PSCmdlet { Wait-ComputerRestart $restarting $Timeout } }
    }
}

function Stop-Computer {
    # .SYNOPSIS
    # Shuts down the computers of nodes, and returns at once.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [psobject[]] $ComputerName, [switch] $Force, [pscredential] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            if (Confirm-Change $PSCmdlet $node) { Invoke-ComputerShutdown $PSCmdlet $node stop }
        }
    }
}
