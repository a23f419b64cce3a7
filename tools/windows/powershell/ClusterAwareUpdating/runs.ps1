# Stores updating runs. As on Windows, every node has a copy, a run in progress locks the cluster, and the lock expires
# after an hour without activity. A run is a record of the class CauRun. Nothing here needs quorum.

$LockLifetimeMs = 3600000

function Get-RunningComputer([hashtable] $Connection) {
    $Connection.Cache.Clear()
    foreach ($row in (Get-ComputerTable $Connection).get_Values()) {
        if ($row.state -notin 'Off', 'Booting') { New-ClusterObject $Connection ClusterNode $row.node -AsComputer }
    }
}

# Returns the current copy of each run, the oldest run first. A run whose lock has expired has failed.
function Read-Run([hashtable] $Connection, [string] $Key) {
    $nodes, $selection = @(Get-RunningComputer $Connection), ($Key ? @{ Key = $Key } : @{})
    $now = (Get-NodeTime $nodes[0]).ToUnixTimeMilliseconds()
    $records = @(foreach ($node in $nodes) { Invoke-UnlessOff { Get-Record $node CauRun @selection } })
    foreach ($copies in $records | Group-Object { [int] $_.key } | Sort-Object { [int] $_.Name }) {
        $run = $copies.Group | Sort-Object { $_.fields.Status -ne 'InProgress' }, { $_.fields.Step } -Bottom 1
        $fields = $run.fields
        $fields.IsStopRequested = $true -in $copies.Group.fields.IsStopRequested
        if ($fields.Status -eq 'InProgress' -and $now - $fields.UpdatedAt -gt $LockLifetimeMs) {
            $fields.Status = 'Failed'
        }
        @{ Connection = $Connection; Key = $run.key; Fields = $fields }
    }
}

function Get-ActiveRun([hashtable] $Connection) {
    Read-Run $Connection | Where-Object { $_.Fields.Status -eq 'InProgress' } | Select-Object -Last 1
}

# A copy that has ended is final, so a coordinator cannot take back a lock that it has lost.
function Save-Run([hashtable] $Run) {
    $nodes = @(Get-RunningComputer $Run.Connection)
    $Run.Fields.Step++
    $Run.Fields.UpdatedAt = (Get-NodeTime $nodes[0]).ToUnixTimeMilliseconds()
    $overwrite = {
        param([hashtable] $copy)
        if (-not $copy -or ($copy.Status -eq 'InProgress' -and $copy.RunId -eq $Run.Fields.RunId)) { $Run.Fields }
    }
    foreach ($node in $nodes) { Invoke-UnlessOff { Update-Record $node CauRun $Run.Key $overwrite } }
}

# Two clients that start at once choose the same number, which only one of them can create.
function Start-Run([hashtable] $Connection, [string[]] $Nodes) {
    $locked = New-Refusal CauRunInProgress ResourceBusy ('An updating run is already in progress. If its coordinator ' +
        'has ended, unlock the cluster with Invoke-CauRun -ForceRecovery.')
    $runs, $first = @(Read-Run $Connection), @(Get-RunningComputer $Connection)[0]
    if ($runs.Where({ $_.Fields.Status -eq 'InProgress' })) { throw $locked }
    $now = (Get-NodeTime $first).ToUnixTimeMilliseconds()
    $run = @{
        Connection = $Connection; Key = "$($runs ? 1 + $runs[-1].Key : 1)"
        Fields = @{
            RunId = "$([guid]::NewGuid())"; Step = 0; Status = 'InProgress'; StartedAt = $now; UpdatedAt = $now
            Coordinator = $env:COMPUTERNAME ?? $first.Name; Nodes = $Nodes; NodeStates = @('Waiting') * $Nodes.Count
            Updates = @(); UpdatedNodes = @()
        }
    }
    Update-Record $first CauRun $run.Key { param([hashtable] $other) if ($other) { throw $locked } $run.Fields }
    Save-Run $run
    $run
}

# Returns whether the coordinator may begin to update a node. If not, the run has got its final status.
function Confirm-Run([hashtable] $Run) {
    if ($Run.Fields.Status -ne 'InProgress') { return $false }
    $stored = (Read-Run $Run.Connection $Run.Key)?.Fields
    if (-not $stored -or $stored.RunId -ne $Run.Fields.RunId -or $stored.Status -ne 'InProgress') {
        $Run.Fields.Status = 'Failed'
    }
    elseif ($stored.IsStopRequested) { $Run.Fields.Status = 'Canceled' }
    $Run.Fields.Status -eq 'InProgress'
}

function Set-RunNodeState([hashtable] $Run, [string] $Node, [string] $State) {
    $Run.Fields.NodeStates[$Run.Fields.Nodes.IndexOf($Node)] = $State
    # A write must not renew a lock that has expired, or bring back a run that a reset has removed.
    if ((Read-Run $Run.Connection $Run.Key)?.Fields?.Status -eq 'InProgress') { Save-Run $Run }
}

function Complete-Run([hashtable] $Run, [int] $MaxFailedNodes) {
    if ((Read-Run $Run.Connection $Run.Key)?.Fields?.Status -ne 'InProgress') { return }
    if ($Run.Fields.Status -eq 'InProgress') {
        $others = @($Run.Fields.NodeStates -ne 'Succeeded')
        $isTolerated = -not ($others -ne 'Failed') -and $others.Count -le $MaxFailedNodes -and
            $others.Count -lt $Run.Fields.Nodes.Count
        $Run.Fields.Status = -not $others ? 'Succeeded' : $isTolerated ? 'PartiallySucceeded' : 'Failed'
    }
    Save-Run $Run
}
