# Nodes: pausing, draining, stopping, starting, adding and evicting.

function Get-ClusterNode {
    # .SYNOPSIS
    # Gets the nodes of the cluster with their state.
    [CmdletBinding()]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterNode -Unnamed All }
}

function Suspend-ClusterNode {
    # .SYNOPSIS
    # Pauses nodes, and with -Drain moves their roles to other nodes. Add -Wait to return only when the drain has ended.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [string] $TargetNode, [switch] $Drain, [switch] $ForceDrain, [switch] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterNode -Unnamed Local {
            param([object] $node)
            if (-not (Confirm-Change $PSCmdlet $node)) { return }
            $body = @{ drain = $Drain -or $ForceDrain; force = [bool] $ForceDrain } +
                (Get-Destination $node $TargetNode)
            Invoke-Verb $node nodes pause $body ($Wait ? $null : 0)
            $node
        }
    }
}

function Resume-ClusterNode {
    # .SYNOPSIS
    # Resumes paused nodes. The drained roles move back only if -Failback asks for it.
    [CmdletBinding()]
    param([string[]] $Name, [ValidateSet('NoFailback', 'Immediate', 'Policy')] [string] $Failback = 'NoFailback',
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterNode -Unnamed Local {
            param([object] $node)
            Invoke-Verb $node nodes resume @{ failback = $Failback.ToLowerInvariant().Replace('nofailback', 'never') }
            $node
        }
    }
}

function Stop-ClusterNode {
    # .SYNOPSIS
    # Stops the Cluster service on nodes, and leaves their computers on. It refuses to end the quorum. The
    # cmdlet ignores -Wait and returns when the nodes are Down.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster, [int] $Wait)
    process {
        Invoke-OnCluster $PSCmdlet ClusterNode -Unnamed Local {
            param([object] $node)
            if (-not (Confirm-Change $PSCmdlet $node)) { return }
            Stop-Node $node '--service'
            $node
        }
    }
}

# It looks nothing up before it starts the node: there may be no quorum until then.
function Start-ClusterNode {
    # .SYNOPSIS
    # Starts the Cluster service on nodes, and can force quorum or clear a quarantine. It returns while the nodes
    # are still Joining, and cannot turn a computer on. The cmdlet ignores -Wait.
    [CmdletBinding()]
    param([ValidateNotNullOrEmpty()] [string[]] $Name, [Alias('fq', 'FixQuorum')] [switch] $ForceQuorum,
        [Alias('cq')] [switch] $ClearQuarantine, [Alias('pq')] [switch] $PreventQuorum,
        [Alias('ips')] [switch] $IgnorePersistentState, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [string] $Cluster, [int] $Wait)
    process {
        Write-Unsimulated $PSCmdlet IgnorePersistentState
        $options = @(
            if ($ForceQuorum) { '--force-quorum' }
            if ($ClearQuarantine) { '--clear-quarantine' }
            if ($PreventQuorum) { '--prevent-quorum' })
        foreach ($one in $Name ?? $InputObject ?? '.') {
            Invoke-Step $PSCmdlet {
                $connection = Get-ConnectionOf $InputObject $Cluster
                $node = Resolve-ComputerName $connection $one
                Invoke-NodeVerb $connection start $node ($options + '--until-joining', '--service')
                Find-ClusterObject $connection ClusterNode $node
            } $one
        }
    }
}

function Add-ClusterNode {
    # .SYNOPSIS
    # Creates nodes and joins them to the cluster. A node brings no disks, so -NoStorage changes nothing.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string[]] $Name, [switch] $NoStorage,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        foreach ($one in $Name) {
            Invoke-Step $PSCmdlet {
                $connection = Get-ClusterConnection $InputObject $Cluster
                $node = Resolve-ComputerName $connection $one
                Invoke-NodeVerb $connection add $node
                Find-ClusterObject $connection ClusterNode $node
            } $one
        }
    }
}

function Remove-ClusterNode {
    # .SYNOPSIS
    # Evicts nodes from the cluster, and returns when it is done. The cmdlet ignores -Wait, -CleanupDisks and
    # -IgnoreStorageConnectivityLoss.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster,
        [int] $Wait, [switch] $CleanupDisks, [switch] $IgnoreStorageConnectivityLoss)
    process {
        Invoke-OnCluster $PSCmdlet ClusterNode {
            param([object] $node)
            if (Confirm-Change $PSCmdlet $node -Ask) { Invoke-NodeVerb (Get-Origin $node).Connection evict $node }
        }
    }
}
