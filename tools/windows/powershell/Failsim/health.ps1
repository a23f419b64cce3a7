# The Health Service of Storage Spaces Direct. Its faults are those problems of the cluster for which Windows has a
# fault type. The texts are failsim's own.

function New-HealthFault([object] $Cluster, [hashtable] $Problem) {
    $name = $Problem.name
    if ($Problem.kind -eq 'volume') {
        $name = (Invoke-Api (Get-Origin $Cluster).Connection GET volumes, $name).resource_name
    }
    $key = [Text.Encoding]::UTF8.GetBytes("$Cluster/$($Problem.fault_type)/$($Problem.object)")
    [pscustomobject] @{
        FaultId = [guid]::new([byte[]] [Security.Cryptography.SHA256]::HashData($key)[0..15]).ToString('B')
        FaultType = "Microsoft.Health.FaultType.$($Problem.fault_type)"; PerceivedSeverity = $Problem.fault_severity
        FaultingObjectDescription = $name; Reason = "$($Problem.summary) $($Problem.cause)"
        RecommendedActions = @($Problem.next)
    }
}

function Get-HealthFault {
    # .SYNOPSIS
    # Reports nodes that are down, isolated or quarantined, a lost witness, failed network interfaces, and volumes that
    # lack copies or are at least 80 % full. Storage Spaces Direct must be enabled.
    [CmdletBinding()]
    param([Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $computer)
        $cluster = Get-Related $computer Cluster
        if (-not $cluster.S2DEnabled) {
            $reason = 'The Health Service is not running. Run Enable-ClusterS2D first.'
            throw (New-Refusal ERROR_INVALID_STATE InvalidOperation $reason)
        }
        $problems = @(Invoke-Api (Get-Origin $cluster).Connection GET problems)
        foreach ($problem in $problems.Where({ $_.reason -in 'no-quorum', 'stale-state' })) {
            throw (New-Refusal ERROR_INVALID_STATE InvalidOperation "$($problem.summary) $($problem.cause)")
        }
        $hasServerFault = $problems.Where({ $_.fault_type -like 'Server.*' }).Count -gt 0
        foreach ($problem in $problems.Where({ $_.fault_type })) {
            # Like Windows, this reports only the root cause if a server fault explains why copies are missing.
            if ($hasServerFault -and $problem.fault_type -eq 'VirtualDisks.NeedsRepair') { continue }
            New-HealthFault $cluster $problem
        }
    }
}
