# Cluster-Aware Updating (CAU). An update is an ID in the cluster property AvailableUpdates. Installing it adds the ID
# to the HotFixes of a node, and always needs a restart.
Set-StrictMode -Version 3
Import-Module "$PSScriptRoot/../lib/core.psm1" -Verbose:$false -ErrorAction Stop
. "$PSScriptRoot/runs.ps1"
. "$PSScriptRoot/reports.ps1"

function Get-MissingUpdate([object] $Node) {
    $installed = (Get-Setting $Node HotFixes) -replace ' .*'
    (Get-Setting (Get-Related $Node Cluster) AvailableUpdates).Where({ $_ -notin $installed })
}

function Invoke-CauScan {
    # .SYNOPSIS
    # Lists, for each node, the updates in the cluster property AvailableUpdates that the node lacks.
    [CmdletBinding()]
    param([string] $ClusterName, [string[]] $CauPluginName, [hashtable[]] $CauPluginArguments,
        [pscredential] $Credential)
    Write-Unsimulated $PSCmdlet CauPluginArguments
    Invoke-Step $PSCmdlet {
        foreach ($node in Get-ClusterObject (Get-ClusterConnection $null $ClusterName) ClusterNode) {
            foreach ($id in Get-MissingUpdate $node) {
                [pscustomobject] @{ NodeName = $node.Name; UpdateId = $id; UpdateTitle = "Update ($id)" }
            }
        }
    }
}

function Invoke-UpdateScript([Management.Automation.PSCmdlet] $Cmdlet, [string] $Parameter, [object] $Node) {
    if (-not ($path = $Cmdlet.MyInvocation.BoundParameters[$Parameter])) { return }
    $before = $env:COMPUTERNAME
    Set-ComputerName $Node.Name
    try { $null = & $Cmdlet.GetUnresolvedProviderPathFromPSPath($path) }
    catch {
        throw (New-Refusal ScriptFailed InvalidResult "The script '$path' failed on ${Node}: $($_.Exception.Message)")
    }
    finally { Set-ComputerName $before }
}

# Waits until Storage Spaces Direct has repaired its volumes. The lock of the run is renewed meanwhile.
function Wait-StorageRepair([hashtable] $Run, [object] $Node, [string] $State) {
    $repairing = @(Invoke-Api $Run.Connection GET volumes).Where({ $null -ne $_.repair_percent })
    for ($round = 0; $repairing; $round++) {
        if ($round % 60 -eq 0) { Set-RunNodeState $Run $Node $State }
        $repairing = @(Invoke-Api $Run.Connection GET repairs -Query @{ wait_ms = 1000 })
    }
}

# A VM that is failing back has memory on two nodes, which the next drain may need. Only an operator can end a suspended
# migration, so the run waits neither for that nor for the queue behind it.
function Wait-Failback([hashtable] $Run, [object] $Node) {
    $query = @{
        select = 'job_id'
        where  = "to='$Node' AND is_complete=FALSE AND status<>'Suspended' AND status<>'Queued'"
    }
    for ($round = 1; ($moving = @(Invoke-Api $Run.Connection GET objects, migration -Query $query)); $round++) {
        if ($round % 12 -eq 0) { Set-RunNodeState $Run $Node Resuming }  # This renews the lock of the run.
        $null = Invoke-Api $Run.Connection GET tasks, $moving[0].job_id -Query @{ wait_ms = 5000 }
    }
}

# A node that an administrator had paused stays paused.
function Update-Node([Management.Automation.PSCmdlet] $Cmdlet, [hashtable] $Run, [object] $Node, [string] $Failback,
    [bool] $WasPaused) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if ($Node.State -eq 'Down') { throw (New-Refusal ComputerDown ConnectionError "$Node is Down.") }
    Wait-StorageRepair $Run $Node Waiting
    Invoke-UpdateScript $Cmdlet PreUpdateScript $Node
    Set-RunNodeState $Run $Node Suspending
    try {
        Invoke-Verb $Node nodes pause @{
            drain = -not $bound['ForcePauseNoDrain']
            force = [bool] $bound['ForcePauseAndDrain']
        }
        Set-RunNodeState $Run $Node Installing
        foreach ($id in Get-MissingUpdate $Node) {
            Set-Record $Node HotFix $id @{ InstalledOn = (Get-NodeTime $Node).LocalDateTime.ToString('yyyy-MM-dd') }
            $Run.Fields.Updates += $id
            $Run.Fields.UpdatedNodes += $Node.Name
        }
        Set-RunNodeState $Run $Node Restarting
        Restart-Node $Node
        Set-RunNodeState $Run $Node Resuming
    }
    finally {
        if (-not $WasPaused -and $Node.State -eq 'Paused') { Invoke-Verb $Node nodes resume @{ failback = $Failback } }
    }
    Wait-Failback $Run $Node
    Wait-StorageRepair $Run $Node Resuming
    Invoke-UpdateScript $Cmdlet PostUpdateScript $Node
}

# Returns the updates that were installed.
function Update-WithRetry([Management.Automation.PSCmdlet] $Cmdlet, [hashtable] $Run, [object] $Node,
    [string] $Failback, [int] $Retries) {
    $updates = @(Get-MissingUpdate $Node)
    $wasPaused = $Node.State -eq 'Paused'  # A failed attempt can leave the node paused, too.
    for (; $updates; $Retries--) {
        try {
            $null = Update-Node $Cmdlet $Run $Node $Failback $wasPaused
            return $updates
        }
        catch [ApplicationException] { if ($Retries) { Clear-Refusal $_.Exception } else { throw } }
    }
}

# Returns the nodes that -NodeOrder names, and then the others, the one with the fewest roles first.
function Get-UpdateOrder([hashtable] $Connection, [string[]] $First) {
    $named = @(foreach ($name in $First) { Find-ClusterObject $Connection ClusterNode (Get-ShortName $name) })
    $named + @(Get-ClusterObject $Connection ClusterNode | Where-Object { $_ -notin $named } |
            Sort-Object -Stable { @(Get-Related $_ ClusterGroup).Count })
}

function Unlock-Cluster([Management.Automation.PSCmdlet] $Cmdlet, [string] $ClusterName) {
    $connection = Get-ClusterConnection $null $ClusterName
    if (-not (Confirm-Change $Cmdlet $connection.Label -Ask)) { return }
    foreach ($run in @(Read-Run $connection).Where({ $_.Fields.Status -eq 'InProgress' })) {
        $run.Fields.Status = 'Failed'
        Save-Run $run
    }
}

function Invoke-CauRun {
    # .SYNOPSIS
    # Drains, updates, restarts and resumes in turn each node that lacks an update. Installing an update only adds its
    # ID from the cluster property AvailableUpdates to the node's HotFixes. -ForceRecovery only unlocks the cluster
    # after a run whose coordinator has ended.
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $ClusterName, [string[]] $CauPluginName, [hashtable[]] $CauPluginArguments,
        [int] $MaxFailedNodes = -1, [ValidateRange(0, 64)] [int] $MaxRetriesPerNode = 3, [string[]] $NodeOrder,
        [string] $PreUpdateScript, [string] $PostUpdateScript,
        [ValidateSet('NoFailback', 'Immediate', 'Policy')] [string] $FailbackMode = 'Immediate',
        [switch] $RequireAllNodesOnline, [switch] $ForcePauseNoDrain, [switch] $ForcePauseAndDrain,
        [switch] $EnableFirewallRules, [switch] $Force, [timespan] $WarnAfter, [timespan] $StopAfter,
        [int] $RebootTimeoutMinutes, [pscredential] $Credential, [Alias('Recover')] [switch] $ForceRecovery)
    Write-Unsimulated $PSCmdlet CauPluginArguments, WarnAfter, StopAfter, RebootTimeoutMinutes
    if ($ForceRecovery) { return Invoke-Step $PSCmdlet { Unlock-Cluster $PSCmdlet $ClusterName } }
    $run, $nodes = Invoke-Step $PSCmdlet {
        $connection = Get-ClusterConnection $null $ClusterName
        if ($env:FAILSIM_ENDS_WITH) {
            $message = "An updating run cannot be coordinated by $env:FAILSIM_ENDS_WITH, which it would restart."
            throw (New-Refusal CauRunOnClusterNode InvalidOperation $message)
        }
        $ordered = Get-UpdateOrder $connection $NodeOrder
        if ($RequireAllNodesOnline -and ($absent = $ordered.Where({ $_.State -ne 'Up' }))) {
            throw (New-Refusal ERROR_CLUSTER_NODE_DOWN InvalidOperation "$($absent[0]) is $($absent[0].State).")
        }
        if (-not (Confirm-Change $PSCmdlet $connection.Label -Ask)) { return }
        Assert-NodeControl $connection
        Start-Run $connection $ordered.Name
        $ordered
    }
    if (-not $run) { return }
    $failback = $FailbackMode.ToLowerInvariant().Replace('nofailback', 'never')
    $tolerated = $MaxFailedNodes -ge 0 ? $MaxFailedNodes : [math]::Floor(@($nodes).Count / 3)
    try {
        foreach ($node in $nodes) {
            $result = [pscustomobject] @{ Node = $node.Name; Status = 'Skipped'; InstallResults = @() }
            Invoke-Step $PSCmdlet {
                if (@($run.Fields.NodeStates -eq 'Failed').Count -gt $tolerated -or -not (Confirm-Run $run)) { return }
                $result.Status = 'Failed'
                try {
                    $result.InstallResults = @(Update-WithRetry $PSCmdlet $run $node $failback $MaxRetriesPerNode)
                    $result.Status = 'Succeeded'
                }
                finally { Set-RunNodeState $run $node $result.Status }
            } $node
            $result
        }
        if ($run.Fields.Status -ne 'InProgress') {
            $cause = $run.Fields.Status -eq 'Canceled' ? 'was canceled' : 'has lost its lock on the cluster'
            Write-Refusal $PSCmdlet (New-Refusal CauRunCanceled OperationStopped "The updating run $cause.")
        }
    }
    finally { Invoke-Step $PSCmdlet { Complete-Run $run $tolerated } }
}
