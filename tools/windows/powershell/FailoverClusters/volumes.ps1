# Cluster Shared Volumes (CSV).

$StateInfos = @{
    Active                 = 'Direct'
    ActiveRedirected       = 'FileSystemRedirected'
    ActiveVolumeRedirected = 'BlockRedirected'
}

# A CSV is a resource too, although Get-ClusterResource does not list it. Returns true if the parameters of a cmdlet for
# resources name a CSV. If the cluster cannot be read, the cmdlet reports that when it looks for the resource.
function Test-VolumeGiven([hashtable] $Bound) {
    $source = @($Bound['InputObject'])[0]
    if ((Get-Origin $source)?['Kind'] -eq 'ClusterSharedVolume') { return $true }
    if (-not $Bound['Name']) { return $false }
    try {
        $connection = Get-ClusterConnection $source $Bound['Cluster']
        -not (Find-Row $connection ClusterResource $Bound.Name) -and
            (Resolve-Alias $connection ClusterSharedVolume $Bound.Name) -in
            (Get-ClusterObject $connection ClusterSharedVolume).Name
    }
    catch [ApplicationException] { Clear-Refusal $_.Exception; $false }
}

function Switch-Volume([object] $Volume, [bool] $IsOnline) {
    Invoke-Verb $Volume volumes ($IsOnline ? 'online' : 'offline')
    if (-not $IsOnline -or $Volume.State -eq 'Online') { return $Volume }
    $reason = "'$Volume' did not come online. 'failsim volume show' reports why."
    throw (New-Refusal ERROR_RESOURCE_FAILED InvalidResult $reason)
}

function Get-ClusterSharedVolume {
    # .SYNOPSIS
    # Gets the Cluster Shared Volumes (CSV) with their state and coordinator node.
    [CmdletBinding()]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterSharedVolume -Unnamed All }
}

function Get-ClusterSharedVolumeState {
    # .SYNOPSIS
    # Reports for each node whether its access to a Cluster Shared Volume is direct or redirected, and why.
    [CmdletBinding()]
    param([string[]] $Name, [string[]] $Node, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterSharedVolume -Unnamed All {
            param([object] $volume)
            $connection = (Get-Origin $volume).Connection
            $members = $Node ? $Node.ForEach({ Find-ClusterObject $connection ClusterNode $_ }) :
                (Get-ClusterObject $connection ClusterNode)
            $row = Get-Row $volume
            foreach ($member in $members) {
                $state = $row.nodes.Where({ $_.name -eq $member.Name })[0].state.name
                [pscustomobject] @{
                    Name                         = $volume.Name
                    VolumeFriendlyName           = $row.name
                    VolumeName                   = $volume.SharedVolumeInfo[0].Partition.Name
                    Node                         = $member.Name
                    StateInfo                    = $StateInfos[$state] ?? $state
                    FileSystemRedirectedIOReason = $state -eq 'ActiveRedirected' ?
                        'UserRequest' : 'NotFileSystemRedirected'
                    BlockRedirectedIOReason      = $state -eq 'ActiveVolumeRedirected' ?
                        'NoDiskConnectivity' : 'NotBlockRedirected'
                }
            }
        }
    }
}

function Move-ClusterSharedVolume {
    # .SYNOPSIS
    # Makes another node the coordinator of a Cluster Shared Volume. The move is immediate, so -Wait is ignored.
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
