# Cluster Shared Volumes (CSV).

$StateInfos = @{ Active = 'Direct'; ActiveRedirected = 'FileSystemRedirected'; ActiveVolumeRedirected = 'BlockRedirected' }

function Get-ClusterSharedVolume {
    [CmdletBinding()]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterSharedVolume -Unnamed All }
}

function Get-ClusterSharedVolumeState {
    [CmdletBinding()]
    param([string[]] $Name, [string[]] $Node, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterSharedVolume -Unnamed All {
            param([object] $volume)
            $connection = (Get-Origin $volume).Connection
            $members = $Node ? $Node.ForEach({ Find-ClusterObject $connection ClusterNode $_ }) : (Get-ClusterObject $connection ClusterNode)
            $row = Get-Row $volume
            foreach ($member in $members) {
                $state = $row.nodes.Where({ $_.name -eq $member.Name })[0].state.name
                [pscustomobject] @{
                    Name                         = $volume.Name
                    VolumeFriendlyName           = $row.name
                    VolumeName                   = $volume.SharedVolumeInfo[0].Partition.Name
                    Node                         = $member.Name
                    StateInfo                    = $StateInfos[$state] ?? $state
                    FileSystemRedirectedIOReason = $state -eq 'ActiveRedirected' ? 'UserRequest' : 'NotFileSystemRedirected'
                    BlockRedirectedIOReason      = $state -eq 'ActiveVolumeRedirected' ? 'NoDiskConnectivity' : 'NotBlockRedirected'
                }
            }
        }
    }
}

# It is done at once, which is all that -Wait can ask.
function Move-ClusterSharedVolume {
    [CmdletBinding()]
    param([string] $Name, [string] $Node, [ValidateRange('NonNegative')] [int] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-Move $PSCmdlet ClusterSharedVolume {
            param([object] $volume, [string] $to)
            Invoke-Verb $volume volumes move (Get-Destination $volume $to)
            $volume
        }
    }
}
