# Saves the cluster.log that the cluster writes for each node (docs/reference/cluster-log.md).

# The log matters most after a failure, so this needs neither quorum nor the Cluster service.
function Get-LoggingNode([object] $Source, [string] $Cluster, [string] $Name) {
    $connection = Get-ConnectionOf $Source $Cluster
    if ((Invoke-UnlessUnserved { Test-Formed $connection }) -eq $false) { throw (New-UnformedRefusal) }
    $nodes = foreach ($row in (Get-ComputerTable $connection).get_Values()) {
        New-ClusterObject $connection ClusterNode $row.node -AsComputer
    }
    $kind = (Get-Origin $Source)?['Kind']
    if ($kind -notin $null, 'Cluster', 'ClusterNode') { $nodes = Get-Related $Source ClusterNode }
    foreach ($wanted in @(if ($Source -and $kind -in $null, 'ClusterNode') { "$Source" }) + $Name) {
        $own = (Find-ComputerRow $connection $wanted)?.name ?? $wanted
        $nodes = Select-Named $nodes $own (New-MissingRefusal ClusterNode $wanted)
    }
    $nodes
}

function Get-ClusterLog {
    # .SYNOPSIS
    # Writes NODE_cluster.log for each node, by default in the current folder. It also works without quorum, and for a
    # node that is Down. There is no health log, so -Health adds nothing.
    [CmdletBinding()]
    param([string[]] $Node, [string] $Destination = '.', [Alias('Span')] [uint32] $TimeSpan,
        [Alias('lt')] [switch] $UseLocalTime, [Alias('scs')] [switch] $SkipClusterState, [switch] $Health,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        $members = foreach ($source in @($InputObject)) {
            foreach ($name in $Node ?? '*') { Invoke-Step $PSCmdlet { Get-LoggingNode $source $Cluster $name } $name }
        }
        $query = @{
            minutes            = $TimeSpan
            tables             = $SkipClusterState ? 'false' : 'true'
            local_time         = $UseLocalTime ? 'true' : 'false'
            utc_offset_minutes = [DateTimeOffset]::Now.TotalOffsetMinutes
        }
        Invoke-OnNamed $PSCmdlet ClusterNode None $members {
            param([object] $member)
            $folder = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($Destination)
            if (-not [IO.Directory]::Exists($folder)) {
                throw (New-Refusal PSArgument ObjectNotFound "There is no folder '$Destination'.")
            }
            $connection = (Get-Origin $member).Connection
            $log = Invoke-Api $connection GET nodes, $member.Name, cluster-log -Query $query
            $path = Join-Path $folder ([IO.Path]::GetFileName("${member}_cluster.log"))
            [IO.File]::WriteAllText($path, $log.text, [Text.Encoding]::Unicode)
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
