# Resources, their types and dependencies. They are started and stopped as groups are (groups.ps1).

function Get-ClusterResource {
    # .SYNOPSIS
    # Gets resources with their state, type and group.
    [CmdletBinding()]
    param([string[]] $Name, [guid] $VMId, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterResource -Unnamed All }
}

function Get-ClusterResourceType {
    # .SYNOPSIS
    # Gets the built-in resource types, and those that Add-ClusterResourceType has registered.
    [CmdletBinding()]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterResourceType -Unnamed All }
}

function Add-ClusterResource {
    # .SYNOPSIS
    # Creates a simulated resource of the given type in a group.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Name, [string] $Group,
        [Parameter(Mandatory)] [Alias('Type', 'ResType')] [string] $ResourceType,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster, [switch] $SeparateMonitor)
    process {
        Invoke-OnCluster $PSCmdlet ClusterGroup -By Group {
            param([object] $role)
            $connection = Get-ConnectionOf $role
            $body = @{ name = $Name; group = (Get-Origin $role).Row.name; type = $ResourceType }
            Invoke-Task $connection POST resources $body
            if ($SeparateMonitor) { Set-PropertyValue $connection "resource/$Name" SeparateMonitor 1 }
            Find-ClusterObject $connection ClusterResource $Name
        }
    }
}

function Remove-ClusterResource {
    # .SYNOPSIS
    # Removes resources from their groups. A removed disk becomes an available disk again.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            param([object] $resource)
            if (Confirm-Change $PSCmdlet $resource -Ask) { Remove-Resource $resource }
        }
    }
}

function Test-ClusterResourceFailure {
    # .SYNOPSIS
    # Makes a resource fail, so that the cluster applies its restart and failover policies.
    [CmdletBinding()]
    param([string] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            param([object] $resource)
            Invoke-Verb $resource resources fail
            $resource
        }
    }
}

function Get-ClusterResourceDependency {
    # .SYNOPSIS
    # Gets the dependency expression of resources. With -Guid, the expression has IDs in place of names.
    [CmdletBinding()]
    param([string[]] $Resource, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster,
        [switch] $Guid)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource -By Resource {
            param([object] $dependent)
            $row = Get-Row $dependent
            $rows = Get-RowTable (Get-Origin $dependent).Connection ClusterResource
            $expression = $row.dependency_expression
            if ($Guid) {
                foreach ($name in $row.depends_on) {
                    $expression = $expression.Replace("[$name]", "[$($rows[$name].id)]")
                }
            }
            [pscustomobject] @{
                PSTypeName           = 'Failsim.ClusterResourceDependency'
                Resource             = $dependent
                DependencyExpression = $expression
            }
        }
    }
}

function Set-ClusterResourceDependency {
    # .SYNOPSIS
    # Replaces the dependencies of a resource with an expression such as '[a] or [b]'. An empty expression removes them
    # all.
    [CmdletBinding()]
    param([string] $Resource, [Parameter(Mandatory)] [AllowEmptyString()] [string] $Dependency,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource -By Resource {
            param([object] $dependent)
            Invoke-Verb $dependent resources depend @{ expression = $Dependency }
            $dependent
        }
    }
}

foreach ($command in 'Add-ClusterResourceDependency', 'Remove-ClusterResourceDependency') {
    Add-Command $command {
        # .SYNOPSIS
        # Adds or removes the dependency of a resource on the resource that -Provider names.
        [CmdletBinding(SupportsShouldProcess)]
        param([string] $Resource, [Parameter(Mandatory)] [string] $Provider,
            [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
        process {
            $body = @{ on = $Provider; remove = $MyInvocation.MyCommand.Verb -eq 'Remove' }
            Invoke-OnCluster $PSCmdlet ClusterResource -By Resource {
                param([object] $dependent)
                if (Confirm-Change $PSCmdlet $dependent) { Invoke-Verb $dependent resources depend $body; $dependent }
            }
        }
    }
}

function Get-ClusterResourceDependencyReport {
    # .SYNOPSIS
    # Writes an HTML table of what a group and its resources depend on to the temporary folder, and returns the file.
    [CmdletBinding()]
    param([string] $Resource, [string] $Group, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [string] $Cluster)
    process {
        $noun = $Resource ? 'Resource' : 'Group'
        Invoke-OnCluster $PSCmdlet "Cluster$noun" -By $noun {
            param([object] $object)
            $role = Get-Related $object ClusterGroup
            $rows = foreach ($one in Get-Related $role ClusterResource) {
                [pscustomobject] @{
                    Resource     = $one.Name
                    Type         = "$($one.ResourceType)"
                    Dependencies = (Get-Row $one).dependency_expression
                }
            }
            $found = Invoke-Api (Get-Origin $role).Connection GET objects, dependencies, $role.Name
            $needs = foreach ($need in $found.needs) {
                [pscustomobject] @{
                    Resource     = $need.purpose
                    Type         = $need.kind
                    Dependencies = $need.problem ? "$($need.name): $($need.problem)" : $need.name
                }
            }
            Write-Report $PSCmdlet "$(Get-ReportFolder)/$($role.Id).htm" "Dependencies in $role" @($rows; $needs)
        }
    }
}

function Move-ClusterResource {
    # .SYNOPSIS
    # Moves a resource to another group. An online resource is offline during the move.
    [CmdletBinding()]
    param([string] $Name, [Parameter(Mandatory)] [string] $Group,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            param([object] $resource)
            Move-Resource $resource $Group
            $resource
        }
    }
}

function Add-ClusterResourceType {
    # .SYNOPSIS
    # Registers a resource type. The name of the DLL is stored, but no DLL is loaded.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [string] $Dll, [string] $DisplayName,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-Step $PSCmdlet {
            $connection = Get-ClusterConnection $InputObject $Cluster
            New-Configuration $connection "resource_type/$Name" @{ DllName = $Dll; DisplayName = $DisplayName }
            Find-ClusterObject $connection ClusterResourceType $Name
        } $Name
    }
}

function Remove-ClusterResourceType {
    # .SYNOPSIS
    # Removes resource types that Add-ClusterResourceType has registered. Built-in types cannot be removed.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResourceType {
            param([object] $type)
            if (-not (Get-Row $type).is_created) {
                throw (New-Lack feature 'removing a built-in type' "The type '$type' is built in.")
            }
            if (Confirm-Change $PSCmdlet $type) {
                Invoke-Task (Get-Origin $type).Connection DELETE configuration, "resource_type/$type"
            }
        }
    }
}

function Update-ClusterIPResource {
    # .SYNOPSIS
    # Releases the DHCP address of an IP Address resource with -Release, which takes the resource offline. No lease ever
    # expires, so -Renew leaves the address as it is.
    [CmdletBinding()]
    param([string] $Name, [switch] $Renew, [switch] $Release, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            param([object] $address)
            if ($address.ResourceType -ne 'IP Address' -or -not (Get-Setting $address EnableDhcp)) {
                $message = "'$address' is not an IP address that comes from DHCP."
                throw (New-Refusal ERROR_INVALID_STATE InvalidOperation $message)
            }
            if ($Release) { Invoke-Verb $address resources offline; Set-Setting $address Address '0.0.0.0' }
            $address
        }
    }
}

function Update-ClusterVirtualMachineConfiguration {
    # .SYNOPSIS
    # Returns the configuration resource of a VM, and changes nothing. The cluster reads the hardware of a VM directly,
    # so the resource is always up to date.
    [CmdletBinding()]
    param([string] $Name, [guid] $VMId, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            param([object] $resource)
            if ($resource.ResourceType -eq 'Virtual Machine Configuration') { return $resource }
            if ($VMId -or (Get-Origin $InputObject)?['Kind'] -eq 'VirtualMachine') {
                return Get-Related $resource.OwnerGroup ClusterResource |
                    Where-Object ResourceType -EQ 'Virtual Machine Configuration'
            }
            if ($Name -or $InputObject -is $resource.GetType()) {
                $message = "'$resource' is not the configuration of a virtual machine."
                throw (New-Refusal PSArgument InvalidArgument $message)
            }
        }
    }
}
