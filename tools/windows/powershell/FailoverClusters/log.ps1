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

# Only Storage Spaces Direct writes a health log, so -Health adds nothing.
function Get-ClusterLog {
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
            $connection, $id, $now = (Get-Origin $member).Connection, $member.Id, (Get-NodeTime $member -ForEvents).LocalDateTime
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
    [CmdletBinding()]
    param([int] $Size, [int] $Level, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet Cluster -Unnamed All {
            Set-Configuration (Get-Origin $args[0]).Connection cluster (Get-GivenProperty $PSCmdlet @{ Size = 'ClusterLogSize'; Level = 'ClusterLogLevel' })
            [pscustomobject] @{ Name = $args[0].Name; ClusterLogLevel = $args[0].ClusterLogLevel; ClusterLogSize = $args[0].ClusterLogSize }
        }
    }
}
