# The one shared volume.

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
            foreach ($member in $members) {
                [pscustomobject] @{
                    Name                         = $volume.Name
                    VolumeFriendlyName           = $Constants.Volume.Split('\')[-1]
                    Node                         = $member.Name
                    StateInfo                    = $member.State -eq 'Down' ? 'Unavailable' : 'Direct'
                    FileSystemRedirectedIOReason = 'NotFileSystemRedirected'
                    BlockRedirectedIOReason      = 'NotBlockRedirected'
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
        Invoke-OnCluster $PSCmdlet ClusterSharedVolume {
            param([object] $volume)
            $connection = (Get-Origin $volume).Connection
            $nodes = $Node ? (Find-ClusterObject $connection ClusterNode $Node) :
                (@(Get-ClusterObject $connection ClusterNode) -ne $volume.OwnerNode)
            $able = @($nodes).Where({ $_.State -eq 'Up' })
            if (-not $able) {
                throw (New-Refusal ERROR_HOST_NODE_NOT_AVAILABLE InvalidOperation "'$volume' moves only to a node that is Up.")
            }
            Set-PropertyValue $connection cluster SharedVolumeOwner $able[0].Name
            $volume
        }
    }
}
