# Groups, which Windows also calls clustered roles.

function Get-ClusterGroup {
    # .SYNOPSIS
    # Gets groups (clustered roles) with their state and owner node.
    [CmdletBinding()]
    param([string[]] $Name, [guid] $VMId, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterGroup -Unnamed All }
}

function Add-ClusterGroup {
    # .SYNOPSIS
    # Creates groups that have no resources yet.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string[]] $Name, [Microsoft.FailoverClusters.PowerShell.GroupType] $GroupType,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        foreach ($one in $Name) {
            Invoke-Step $PSCmdlet {
                $connection = Get-ClusterConnection $InputObject $Cluster
                Invoke-Task $connection POST groups @{ name = $one }
                $group = Find-ClusterObject $connection ClusterGroup $one
                if ($GroupType) {
                    Invoke-OrUndo { Set-Setting $group RoleType $GroupType } { Remove-ClusterObject $group groups }
                }
                $group
            } $one
        }
    }
}

function Add-ClusterVirtualMachineRole {
    # .SYNOPSIS
    # Makes a VM a clustered role with the VM's name. For a VM that is clustered already, it only returns the role.
    [CmdletBinding()]
    param([Alias('VirtualMachine', 'VM')] [string] $VMName, [string] $Name, [guid] $VMId,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet VirtualMachine -By VMName {
            param([object] $vm)
            if ($Name -and $Name -ne $vm) {
                throw (New-Lack parameter 'Add-ClusterVirtualMachineRole -Name' `
                        "The role of '$vm' must have the same name as the VM.")
            }
            if (-not $vm.IsClustered) { Invoke-Verb $vm vms set @{ clustered = 'on' } }
            Get-Related $vm ClusterGroup
        }
    }
}

function Remove-ClusterGroup {
    # .SYNOPSIS
    # Removes groups, and with -RemoveResources also their resources. A VM whose role is removed stays on its node.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [guid] $VMId, [switch] $Force, [switch] $RemoveResources,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterGroup {
            param([object] $group)
            $hasVm = $group.GroupType -eq 'VirtualMachine'
            if ($hasVm -and -not $RemoveResources) {
                $message = "The clustered role '$group' has resources: add -RemoveResources."
                throw (New-Refusal ERROR_DIR_NOT_EMPTY InvalidOperation $message)
            }
            if (-not (Confirm-Change $PSCmdlet $group -Ask)) { return }
            if ($hasVm) { Invoke-Verb $group vms set @{ clustered = 'off' } }  # The VM stays on its node.
            else { Remove-ClusterObject $group groups @{ resources = [bool] $RemoveResources } }
        }
    }
}

# The part of a request that says where to; none leaves it to the cluster.
function Get-Destination([object] $Object, [string] $Node) {
    $Node ? @{ to = (Find-ClusterObject (Get-Origin $Object).Connection ClusterNode $Node).Name } : @{}
}

# Runs $Move with each object and the name of its target node, which may be empty. If the object itself is piped, the
# first argument is the node, unless it is the name of that object or a pattern.
function Invoke-Move([Management.Automation.PSCmdlet] $Cmdlet, [string] $Kind, [scriptblock] $Move) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $isNameOfNode = (Get-Origin $bound['InputObject'])?['Kind'] -eq $Kind -and -not $bound['Node'] -and
        -not $bound['Cancel'] -and $bound['Name'] -match '^[^*?]+\z' -and $bound.Name -ne $bound.InputObject.Name
    $by, $target = $isNameOfNode ? ('None', $bound.Name) : ('Name', $bound['Node'])
    Invoke-OnCluster $Cmdlet $Kind -By $by {
        param([object] $object)
        & $Move $object $target
    }
}

function Move-ClusterGroup {
    # .SYNOPSIS
    # Moves a group to another node. Without -Node, the cluster chooses the target node.
    [CmdletBinding()]
    param([string] $Name, [string] $Node, [switch] $IgnoreLocked, [ValidateRange('NonNegative')] [Nullable[int]] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-Move $PSCmdlet ClusterGroup {
            param([object] $group, [string] $to)
            $body = @{ ignore_locked = [bool] $IgnoreLocked } + (Get-Destination $group $to)
            if ($group.OwnerNode -ne $to) { Invoke-Verb $group groups move $body $Wait }
            $group
        }
    }
}

function Move-ClusterVirtualMachineRole {
    # .SYNOPSIS
    # Moves a clustered VM to another node, by live migration unless -MigrationType names another method. With -Cancel,
    # the cmdlet cancels a running migration.
    [CmdletBinding(DefaultParameterSetName = 'Move')]
    param([Parameter(Position = 0)] [string] $Name, [guid] $VMId,
        [Parameter(ParameterSetName = 'Move', Position = 1)] [string] $Node,
        [Parameter(ParameterSetName = 'Move')] [ValidateSet('Live', 'Quick', 'Shutdown', 'ShutdownForce', 'TurnOff')]
        [string] $MigrationType = 'Live',
        [Parameter(ParameterSetName = 'Move')] [switch] $IgnoreLocked,
        [Parameter(ParameterSetName = 'Cancel')] [switch] $Cancel,
        [ValidateRange('NonNegative')] [Nullable[int]] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-Move $PSCmdlet ClusterGroup {
            param([object] $group, [string] $to)
            $type = @{ ShutdownForce = 'shutdown'; TurnOff = 'turn-off' }[$MigrationType] ?? $MigrationType
            $body = @{ type = $type.ToLowerInvariant(); ignore_locked = [bool] $IgnoreLocked }
            if ($Cancel) { Invoke-Verb $group vms cancel-migration -Seconds $Wait }
            else { Invoke-Verb $group vms migrate ($body + (Get-Destination $group $to)) $Wait }
            $group
        }
    }
}

foreach ($command in 'Start-ClusterGroup', 'Stop-ClusterGroup', 'Start-ClusterResource', 'Stop-ClusterResource') {
    Add-Command $command {
        # .SYNOPSIS
        # Brings a group, a resource or a Cluster Shared Volume online (Start), or takes it offline (Stop). A lock only
        # blocks moves, so -IgnoreLocked changes nothing.
        [CmdletBinding()]
        param([string] $Name, [ValidateRange('NonNegative')] [Nullable[int]] $Wait,
            [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster, [switch] $IgnoreLocked,
            [switch] $ChooseBestNode)
        process {
            Write-Unsimulated $PSCmdlet ChooseBestNode
            $verb, $kind = $MyInvocation.MyCommand.Name.Split('-')
            if ($kind -eq 'ClusterResource' -and (Test-VolumeGiven $PSBoundParameters)) {
                return Invoke-OnCluster $PSCmdlet ClusterSharedVolume {
                    param([object] $volume)
                    Switch-Volume $volume ($verb -eq 'Start')
                }
            }
            $collection = $kind -eq 'ClusterGroup' ? 'groups' : 'resources'
            Invoke-OnCluster $PSCmdlet $kind {
                param([object] $object)
                Invoke-Verb $object $collection ($verb -eq 'Start' ? 'online' : 'offline') -Seconds $Wait
                $object
            }
        }
    }
}
