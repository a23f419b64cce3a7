# Nodes: pausing, draining, stopping, starting, adding and evicting. The last four return when they are done, whatever
# -Wait says.

function Get-ClusterNode {
    [CmdletBinding()]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterNode -Unnamed All }
}

function Suspend-ClusterNode {
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [string] $TargetNode, [switch] $Drain, [switch] $ForceDrain, [switch] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterNode -Unnamed Local {
            param([object] $node)
            if (-not (Confirm-Change $PSCmdlet $node)) { return }
            $body = @{ drain = $Drain -or $ForceDrain; force = [bool] $ForceDrain } + (Get-Destination $node $TargetNode)
            Invoke-Verb $node nodes pause $body ($Wait ? $null : 0)
            $node
        }
    }
}

function Resume-ClusterNode {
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
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster, [int] $Wait)
    process {
        Invoke-OnCluster $PSCmdlet ClusterNode -Unnamed Local {
            param([object] $node)
            if (Confirm-Change $PSCmdlet $node) { Stop-Node $node; $node }
        }
    }
}

# It looks nothing up before it starts the node: there may be no quorum until then.
function Start-ClusterNode {
    [CmdletBinding()]
    param([ValidateNotNullOrEmpty()] [string[]] $Name, [Alias('fq', 'FixQuorum')] [switch] $ForceQuorum,
        [Alias('cq')] [switch] $ClearQuarantine, [Alias('pq')] [switch] $PreventQuorum, [Alias('ips')] [switch] $IgnorePersistentState,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster, [int] $Wait)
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
                Invoke-NodeVerb $connection start $node $options
                Find-ClusterObject $connection ClusterNode $node
            } $one
        }
    }
}

# A node brings no disks, so each is added as with -NoStorage.
function Add-ClusterNode {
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

# A node has no disks in Storage Spaces Direct, so the two switches for those change nothing.
function Remove-ClusterNode {
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster, [int] $Wait,
        [switch] $CleanupDisks, [switch] $IgnoreStorageConnectivityLoss)
    process {
        Invoke-OnCluster $PSCmdlet ClusterNode {
            if (Confirm-Change $PSCmdlet $args[0] -Ask) { Invoke-NodeVerb (Get-Origin $args[0]).Connection evict $args[0] }
        }
    }
}
