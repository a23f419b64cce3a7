# The events of the cluster in the line format of Cluster.log.

function Format-LogLine([hashtable] $Row, [int] $NodeId, [bool] $IsLocalTime) {
    $time = $IsLocalTime ? $Row.time : $Row.time.ToUniversalTime()
    $level = @{ Critical = 'ERR'; Error = 'ERR'; Warning = 'WARN' }[$Row.level.name] ?? 'INFO'
    $component = switch -Regex ($Row.object) {
        '^(vm|group|resource)/' { 'RCM' }
        '^node/' { 'NODE' }
        '^network/' { 'IM' }
        default { 'CORE' }
    }
    [string]::Format([cultureinfo]::InvariantCulture, '{0:x8}.{1:x8}::{2:yyyy/MM/dd-HH:mm:ss.fff} {3,-5} [{4}] {5}',
        @($NodeId, $Row.number, $time, $level, $component, $Row.text))
}

function Get-ClusterLog {
    # .SYNOPSIS
    # Writes the cluster's events in the format of Cluster.log to one file for each node, by default in the current
    # folder. There is no health log, so -Health adds nothing.
    [CmdletBinding()]
    param([string[]] $Node, [string] $Destination = '.', [Alias('Span')] [uint32] $TimeSpan,
        [Alias('lt')] [switch] $UseLocalTime, [Alias('scs')] [switch] $SkipClusterState, [switch] $Health,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        $read = @{ Events = $null }
        Invoke-OnCluster $PSCmdlet ClusterNode -By Node -Unnamed All {
            param([object] $member)
            $folder = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($Destination)
            if (-not [IO.Directory]::Exists($folder)) {
                throw (New-Refusal PSArgument ObjectNotFound "There is no folder '$Destination'.")
            }
            $connection, $id = (Get-Origin $member).Connection, $member.Id
            $now = (Get-NodeTime $member -ForEvents).LocalDateTime
            $read.Events ??= @(Get-ClusterEvent $connection).Where({
                    -not $TimeSpan -or ($now - $_.time).TotalMinutes -le $TimeSpan })
            $lines = @(
                foreach ($noun in $SkipClusterState ? @() : ('Node', 'Group', 'Resource')) {
                    "[=== ${noun}s ===]"
                    Get-ClusterObject $connection "Cluster$noun" | Select-Object Name, State, Owner* |
                        ConvertTo-Csv -UseQuotes AsNeeded
                }
                '[=== Cluster Logs ===]'
                foreach ($row in $read.Events) { Format-LogLine $row $id $UseLocalTime })
            $path = Join-Path $folder ([IO.Path]::GetFileName("${member}_cluster.log"))
            [IO.File]::WriteAllText($path, ($lines -join "`r`n") + "`r`n", [Text.Encoding]::Unicode)
            Get-Item -LiteralPath $path
        }
    }
}

function Set-ClusterLog {
    # .SYNOPSIS
    # Sets the maximum size and the level of detail of the node logs. The settings do not affect what Get-ClusterLog
    # writes.
    [CmdletBinding()]
    param([int] $Size, [int] $Level, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            param([object] $whole)
            $changes = Get-GivenProperty $PSCmdlet @{ Size = 'ClusterLogSize'; Level = 'ClusterLogLevel' }
            Set-Configuration (Get-Origin $whole).Connection cluster $changes
            [pscustomobject] @{
                Name            = $whole.Name
                ClusterLogLevel = $whole.ClusterLogLevel
                ClusterLogSize  = $whole.ClusterLogSize
            }
        }
    }
}
