# The cmdlets with which any client watches or stops an updating run.

function ConvertFrom-RunTime([long] $Time) { [DateTimeOffset]::FromUnixTimeMilliseconds($Time).LocalDateTime }

# In a run that has ended, a node that was being updated has failed, and a node that was waiting was skipped.
function Get-NodeResult([hashtable] $Fields) {
    for ($index = 0; $index -lt $Fields.Nodes.Count; $index++) {
        $node, $status = $Fields.Nodes[$index], $Fields.NodeStates[$index]
        if ($Fields.Status -ne 'InProgress' -and $status -ne 'Succeeded') {
            $status = $status -in 'Waiting', 'Skipped' ? 'Skipped' : 'Failed'
        }
        $updates = @(for ($one = 0; $one -lt $Fields.Updates.Count; $one++) {
                if ($Fields.UpdatedNodes[$one] -eq $node) { $Fields.Updates[$one] }
            })
        [pscustomobject] @{
            Node = $node; Status = $status; NumberOfSucceededUpdates = $updates.Count; InstallResults = $updates
        }
    }
}

function ConvertTo-RunStatus([hashtable] $Fields) {
    $ended, $pending = @(Get-NodeResult $Fields).Where({ $_.Status -in 'Succeeded', 'Failed', 'Skipped' }, 'Split')
    $time = ConvertFrom-RunTime $Fields.UpdatedAt
    [pscustomobject] @{
        RunId = [guid] $Fields.RunId; RunStartTime = ConvertFrom-RunTime $Fields.StartedAt
        CurrentOrchestrator = $Fields.Coordinator
        NodeStatusNotifications = @($pending | Select-Object Node, Status | Add-Member Timestamp $time -PassThru)
        NodeResults = @($ended)
    }
}

# Returns the run when it makes progress or ends, or nothing if it has been removed.
function Wait-RunChange([hashtable] $Run) {
    do {
        Start-Sleep -Milliseconds 200
        $now = Read-Run $Run.Connection $Run.Key
    } while ($now -and $now.Fields.Status -eq 'InProgress' -and $now.Fields.Step -eq $Run.Fields.Step)
    $now
}

function Get-CauRun {
    # .SYNOPSIS
    # Gets the updating run that is in progress. Without one, it returns the value RunNotInProgress, which is false.
    [CmdletBinding()]
    param([string] $ClusterName, [pscredential] $Credential, [switch] $WaitForStart, [switch] $WaitForCompletion)
    $run = Invoke-Step $PSCmdlet {
        $connection = Get-ClusterConnection $null $ClusterName
        while (-not ($active = Get-ActiveRun $connection) -and $WaitForStart) { Start-Sleep -Milliseconds 200 }
        if ($active) { return $active }
        Add-Enum Microsoft.ClusterAwareUpdating RunState @{ RunNotInProgress = 0; RunInProgress = 1 }
        0 -as 'Microsoft.ClusterAwareUpdating.RunState'
    }
    if ($run -is [enum]) { return $run }
    while ($run) {
        ConvertTo-RunStatus $run.Fields
        if (-not $WaitForCompletion -or $run.Fields.Status -ne 'InProgress') { return }
        $run = Invoke-Step $PSCmdlet { Wait-RunChange $run }
    }
}

function Stop-CauRun {
    # .SYNOPSIS
    # Cancels the updating run that is in progress. Its coordinator first finishes the current node.
    [CmdletBinding()]
    param([string] $ClusterName, [pscredential] $Credential, [switch] $Wait, [switch] $Force)
    Invoke-Step $PSCmdlet {
        $connection = Get-ClusterConnection $null $ClusterName
        if (-not ($run = Get-ActiveRun $connection)) {
            throw (New-Refusal CauRunNotInProgress InvalidOperation 'No updating run is in progress.')
        }
        if (-not (Confirm-Change $PSCmdlet $connection.Label -Ask)) { return }
        $request = { param([hashtable] $copy) if ($copy) { @{ IsStopRequested = $true } } }
        foreach ($node in Get-RunningComputer $connection) {
            Invoke-UnlessOff { Update-Record $node CauRun $run.Key $request }
        }
        while ($Wait -and $run -and $run.Fields.Status -eq 'InProgress') { $run = Wait-RunChange $run }
    }
}

function ConvertTo-RunReport([hashtable] $Run, [bool] $IsDetailed) {
    $summary = [ordered] @{
        ClusterName = $Run.Connection.Label; RunId = [guid] $Run.Fields.RunId; Status = $Run.Fields.Status
        StartTimestamp = ConvertFrom-RunTime $Run.Fields.StartedAt; CountSucceededResults = $Run.Fields.Updates.Count
        HadErrors = $Run.Fields.Status -eq 'Failed' -or 'Failed' -in $Run.Fields.NodeStates
    }
    if ($IsDetailed) {
        $summary.ClusterResult = [pscustomobject] ($summary + @{ NodeResults = @(Get-NodeResult $Run.Fields) })
    }
    [pscustomobject] $summary
}

function Get-CauReport {
    # .SYNOPSIS
    # Gets the reports of the last 100 updating runs. A run that has not ended has the status InProgress.
    [CmdletBinding()]
    param([string] $ClusterName, [datetime] $StartDate = [datetime]::MinValue,
        [datetime] $EndDate = [datetime]::MaxValue, [switch] $Last, [switch] $Detailed, [psobject] $Report,
        [pscredential] $Credential)
    Invoke-Step $PSCmdlet {
        $reports = @(foreach ($run in Read-Run (Get-ClusterConnection $null $ClusterName)) {
                if ($Report -and $Report.RunId -ne $run.Fields.RunId) { continue }
                ConvertTo-RunReport $run ($Detailed -or $Report)
            })
        $isInRange = { $_.StartTimestamp -ge $StartDate -and $_.StartTimestamp -le $EndDate }
        $reports.Where($isInRange, $Last ? 'Last' : 'Default')
    }
}
