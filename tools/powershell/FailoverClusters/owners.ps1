# The preferred owners of a group, and the possible owners of a resource, which are those of its group.

# Runs $Each with the group or resource that the cmdlet names, its group, and the property of its owners.
function Invoke-OnOwned([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Each) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $isResource = $bound.ContainsKey('Resource') -or
        @($bound['InputObject'])[0] -is [Microsoft.FailoverClusters.PowerShell.ClusterResource]
    $noun, $property = $isResource ? ('Resource', 'PossibleOwners') : ('Group', 'PreferredOwners')
    Invoke-OnCluster $Cmdlet "Cluster$noun" -By $noun { & $Each $args[0] (Get-Related $args[0] ClusterGroup) $property }
}

function Get-ClusterOwnerNode {
    [CmdletBinding(DefaultParameterSetName = 'Group')]
    param([Parameter(ParameterSetName = 'Group')] [string] $Group,
        [Parameter(ParameterSetName = 'Resource')] [string] $Resource,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnOwned $PSCmdlet {
            param([object] $object, [object] $role, [string] $property)
            $connection = (Get-Origin $role).Connection
            $nodes = foreach ($name in (Get-Setting $role $property)) { Find-ClusterObject $connection ClusterNode $name }
            if (-not $nodes -and $property -eq 'PossibleOwners') { $nodes = Get-ClusterObject $connection ClusterNode }
            [pscustomobject] @{ ClusterObject = $object; OwnerNodes = @($nodes) }
        }
    }
}

function Set-ClusterOwnerNode {
    [CmdletBinding(DefaultParameterSetName = 'Group')]
    param([Parameter(Mandatory, Position = 0)] [AllowEmptyCollection()] [AllowEmptyString()] [string[]] $Owners,
        [Parameter(ParameterSetName = 'Group')] [string] $Group,
        [Parameter(ParameterSetName = 'Resource')] [string] $Resource,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnOwned $PSCmdlet {
            param([object] $object, [object] $role, [string] $property)
            $nodes = foreach ($name in $Owners -ne '') { Find-ClusterObject (Get-Origin $role).Connection ClusterNode $name }
            Set-Setting $role $property @($nodes)
        }
    }
}
