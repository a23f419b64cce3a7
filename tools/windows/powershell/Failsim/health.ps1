# The Health Service of Storage Spaces Direct. Its faults are computed from the cluster's state when a script asks. The
# fault types are those of Windows, and the texts are failsim's own.

function New-HealthFault([object] $Object, [string] $Type, [string] $Severity, [string] $Reason, [string] $Action) {
    [pscustomobject] @{
        FaultId = "{$(Get-DerivedId $Object)}"; FaultType = "Microsoft.Health.FaultType.$Type"
        PerceivedSeverity = $Severity; FaultingObjectDescription = $Object.Name; Reason = $Reason
        RecommendedActions = @($Action)
    }
}

function Get-ServerFault([object] $Node) {
    $status = "$($Node.StatusInformation)"
    if ($status -match 'Quarantined') {
        $advice = 'Repair the node, and clear its quarantine.'
        New-HealthFault $Node Server.Quarantined Critical "$Node is quarantined." $advice
    }
    elseif ($status -match 'Isolated') {
        New-HealthFault $Node Server.Isolated Critical "$Node is isolated." 'Check the networks of the node.'
    }
    elseif ($Node.State -eq 'Down') { New-HealthFault $Node Server.Down Critical "$Node is down." 'Start the node.' }
}

function Get-CapacityFault([object] $Volume) {
    $percentUsed = 100 - $Volume.SharedVolumeInfo[0].Partition.PercentFree
    if ($percentUsed -lt 80) { return }
    $severity = $percentUsed -lt 90 ? 'Minor' : 'Major'
    $advice = 'Free space on the volume, or enlarge it.'
    New-HealthFault $Volume Volume.Capacity $severity "$Volume is nearly full." $advice
}

# Like Windows, this reports only the root cause if a server fault explains why copies are missing.
function Get-ResiliencyFault([object] $Volume, [bool] $HasServerFault) {
    $row, $advice = (Get-Row $Volume), 'Return all nodes to service, and wait for the repair.'
    if (-not $row['missing_copies'] -or $row.is_offline) { return }
    if ($row.health -eq 'Detached') {
        New-HealthFault $Volume VirtualDisks.Detached Critical "$Volume is offline: $($row.missing_copies)." $advice
    }
    elseif (-not $HasServerFault) {
        $reason = "$Volume is not fully resilient: $($row.missing_copies)."
        New-HealthFault $Volume VirtualDisks.NeedsRepair Information $reason $advice
    }
}

function Get-HealthFault {
    # .SYNOPSIS
    # Reports nodes that are down, isolated or quarantined, and volumes that lack copies or are at least 80 % full.
    # Storage Spaces Direct must be enabled.
    [CmdletBinding()]
    param([Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $computer)
        $cluster = Get-Related $computer Cluster
        if (-not $cluster.S2DEnabled) {
            $reason = 'The Health Service is not running. Run Enable-ClusterS2D first.'
            throw (New-Refusal ERROR_INVALID_STATE InvalidOperation $reason)
        }
        $ofServers = @(foreach ($node in Get-Related $cluster ClusterNode) { Get-ServerFault $node })
        $ofServers
        foreach ($volume in Get-Related $cluster ClusterSharedVolume) {
            Get-ResiliencyFault $volume $ofServers.Count
            Get-CapacityFault $volume
        }
    }
}
