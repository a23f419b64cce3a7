# The associations between the classes of MSCluster (wmi.ps1).

$Associations = [ordered] @{
    ClusterToNode             = 'Cluster', 'Node'
    ClusterToResourceGroup    = 'Cluster', 'ResourceGroup'
    ClusterToResource         = 'Cluster', 'Resource'
    ClusterToNetwork          = 'Cluster', 'Network'
    ClusterToNetworkInterface = 'Cluster', 'NetworkInterface'
    NodeToActiveGroup         = 'Node', 'ResourceGroup'
    NodeToActiveResource      = 'Node', 'Resource'
    NodeToNetworkInterface    = 'Node', 'NetworkInterface'
    ResourceGroupToResource   = 'ResourceGroup', 'Resource'
    NetworkToNetworkInterface = 'Network', 'NetworkInterface'
}

function Get-CimAssociatedInstance {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('CimInstance')] [psobject] $InputObject,
        [string] $Association, [string] $ResultClassName)
    process {
        Invoke-Step $PSCmdlet {
            $source = $null
            if (-not $Sources.TryGetValue($InputObject, [ref] $source)) {
                throw (New-Refusal NotSimulated NotImplemented 'Only the classes of root/mscluster have associations.')
            }
            foreach ($known in ($Association, $Associations), ($ResultClassName, $ClusterClasses)) {
                if ($known[0] -and $known[0] -notin $known[1].Keys.ForEach({ "MSCluster_$_" })) {
                    throw (New-Lack class $known[0] "The class $($known[0]) is not simulated.")
                }
            }
            $object = Find-ClusterObject (Get-ConnectionOf $source.Node) $ClusterClasses[$source.Class] $source.Name
            foreach ($name in $Associations.Keys) {
                $others = $Associations[$name] -ne $source.Class
                if ($others.Count -ne 1 -or $Association -notin '', "MSCluster_$name" -or
                    $ResultClassName -notin '', "MSCluster_$others") { continue }
                foreach ($related in Get-Related $object $ClusterClasses[$others[0]]) {
                    New-Instance $source.Node "MSCluster_$others" (ConvertTo-Flat $related)
                }
            }
        } $InputObject
    }
}
