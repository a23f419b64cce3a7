# The preferred owners of a group, and the possible owners of a resource.

# Runs $Each with the group or resource that the cmdlet names, the object that stores its owners, and the property.
function Invoke-OnOwned([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Each) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $isResource = $bound.ContainsKey('Resource') -or
        @($bound['InputObject'])[0] -is [Microsoft.FailoverClusters.PowerShell.ClusterResource]
    $noun, $property = $isResource ? ('Resource', 'PossibleOwners') : ('Group', 'PreferredOwners')
    Invoke-OnCluster $Cmdlet "Cluster$noun" -By $noun {
        param([object] $object)
        $isOfVm = $isResource -and (Get-Origin $object).Row.type -in $Constants.VmResourceTypes
        & $Each $object ($isOfVm ? (Get-Related $object ClusterGroup) : $object) $property
    }
}

function New-OwnerList([object] $Object, [object[]] $Nodes) {
    [pscustomobject] @{ PSTypeName = 'Failsim.ClusterOwnerNodeList'; ClusterObject = $Object; OwnerNodes = $Nodes }
}

function Get-ClusterOwnerNode {
    # .SYNOPSIS
    # Gets the preferred owners of a group, or the possible owners of a resource. For a resource type or a Cluster
    # Shared Volume, the cmdlet lists all nodes.
    [CmdletBinding(DefaultParameterSetName = 'Group')]
    param([Parameter(ParameterSetName = 'Group')] [string] $Group,
        [Parameter(ParameterSetName = 'Resource')] [Alias('Res')] [string] $Resource,
        [Parameter(ParameterSetName = 'Type')] [Alias('ResType')] [string] $ResourceType,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        if ($ResourceType -or $InputObject -is [Microsoft.FailoverClusters.PowerShell.ClusterResourceType]) {
            return Invoke-OnCluster $PSCmdlet ClusterResourceType -By ResourceType {  # Every node has every type.
                param([object] $type)
                New-OwnerList $type @(Get-ClusterObject (Get-Origin $type).Connection ClusterNode)
            }
        }
        if ($InputObject -is [Microsoft.FailoverClusters.PowerShell.ClusterSharedVolume]) {
            # Every node can coordinate a volume.
            return Invoke-Step $PSCmdlet {
                New-OwnerList $InputObject @(Get-ClusterObject (Get-Origin $InputObject).Connection ClusterNode)
            }
        }
        Invoke-OnOwned $PSCmdlet {
            param([object] $object, [object] $role, [string] $property)
            $connection = (Get-Origin $role).Connection
            $names = $property -eq 'PossibleOwners' ? (Get-Row $object).possible_owners : (Get-Setting $role $property)
            $nodes = foreach ($name in $names) { Find-ClusterObject $connection ClusterNode $name }
            New-OwnerList $object @($nodes)
        }
    }
}

function Set-ClusterOwnerNode {
    # .SYNOPSIS
    # Sets the preferred owners of a group, or the possible owners of a resource. The resources of a VM share one list
    # of possible owners.
    [CmdletBinding(DefaultParameterSetName = 'Group')]
    param([Parameter(Mandatory, Position = 0)] [AllowEmptyCollection()] [AllowEmptyString()] [string[]] $Owners,
        [Parameter(ParameterSetName = 'Group')] [string] $Group,
        [Parameter(ParameterSetName = 'Resource')] [string] $Resource,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnOwned $PSCmdlet {
            param([object] $object, [object] $role, [string] $property)
            $nodes = foreach ($name in $Owners -ne '') {
                Find-ClusterObject (Get-Origin $role).Connection ClusterNode $name
            }
            Set-Setting $role $property @($nodes)
        }
    }
}
