# Resources, their types and dependencies. They are started and stopped as groups are (groups.ps1).

function Get-ClusterResource {
    [CmdletBinding()]
    param([string[]] $Name, [guid] $VMId, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterResource -Unnamed All }
}

function Get-ClusterResourceType {
    [CmdletBinding()]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterResourceType -Unnamed All }
}

function Add-ClusterResource {
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Name, [string] $Group,
        [Parameter(Mandatory)] [Alias('Type', 'ResType')] [string] $ResourceType,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster, [switch] $SeparateMonitor)
    process {
        Invoke-OnCluster $PSCmdlet ClusterGroup -By Group {
            $connection = Get-ConnectionOf $args[0]
            $body = @{ name = $Name; group = (Get-Origin $args[0]).Row.name }
            if ($ResourceType -ne 'Generic Application') { $body.type = $ResourceType }  # older nodes know no types
            Invoke-Task $connection POST resources $body
            if ($SeparateMonitor) { Set-PropertyValue $connection "resource/$Name" SeparateMonitor 1 }
            Find-ClusterObject $connection ClusterResource $Name
        }
    }
}

function Remove-ClusterResource {
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            if (Confirm-Change $PSCmdlet $args[0] -Ask) { Remove-Resource $args[0] }
        }
    }
}

function Test-ClusterResourceFailure {
    [CmdletBinding()]
    param([string] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterResource { Invoke-Verb $args[0] resources fail; $args[0] } }
}

function Get-ClusterResourceDependency {
    [CmdletBinding()]
    param([string[]] $Resource, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster, [switch] $Guid)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource -By Resource {
            $row, $rows = (Get-Row $args[0]), (Get-RowTable (Get-Origin $args[0]).Connection ClusterResource)
            $expression = $row.dependency_expression
            if ($Guid) { foreach ($name in $row.depends_on) { $expression = $expression.Replace("[$name]", "[$($rows[$name].id)]") } }
            [pscustomobject] @{ PSTypeName = 'Failsim.ClusterResourceDependency'; Resource = $args[0]; DependencyExpression = $expression }
        }
    }
}

function Set-ClusterResourceDependency {
    [CmdletBinding()]
    param([string] $Resource, [Parameter(Mandatory)] [AllowEmptyString()] [string] $Dependency,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource -By Resource {
            Invoke-Verb $args[0] resources depend @{ expression = $Dependency }
            $args[0]
        }
    }
}

foreach ($command in 'Add-ClusterResourceDependency', 'Remove-ClusterResourceDependency') {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess)]
        param([string] $Resource, [Parameter(Mandatory)] [string] $Provider,
            [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
        process {
            $body = @{ on = $Provider; remove = $MyInvocation.MyCommand.Verb -eq 'Remove' }
            Invoke-OnCluster $PSCmdlet ClusterResource -By Resource {
                if (Confirm-Change $PSCmdlet $args[0]) { Invoke-Verb $args[0] resources depend $body; $args[0] }
            }
        }
    }
}

function Get-ClusterResourceDependencyReport {
    [CmdletBinding()]
    param([string] $Resource, [string] $Group, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        $noun = $Resource ? 'Resource' : 'Group'
        Invoke-OnCluster $PSCmdlet "Cluster$noun" -By $noun {
            $role = Get-Related $args[0] ClusterGroup
            $rows = foreach ($one in Get-Related $role ClusterResource) {
                [pscustomobject] @{ Resource = $one.Name; Type = "$($one.ResourceType)"; Dependencies = (Get-Row $one).dependency_expression }
            }
            Write-Report $PSCmdlet "$(Get-ReportFolder)/$($role.Id).htm" "Dependencies in $role" @($rows)
        }
    }
}

function Move-ClusterResource {
    [CmdletBinding()]
    param([string] $Name, [Parameter(Mandatory)] [string] $Group, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet ClusterResource { Move-Resource $args[0] $Group; $args[0] } }
}

function Add-ClusterResourceType {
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
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResourceType {
            param([object] $type)
            if (-not (Get-Row $type).is_created) { throw (New-Lack feature 'removing a built-in type' "The type '$type' is built in.") }
            if (Confirm-Change $PSCmdlet $type) { Invoke-Task (Get-Origin $type).Connection DELETE configuration, "resource_type/$type" }
        }
    }
}

# No lease ever expires, so -Renew leaves the address as it is. A released address is offline.
function Update-ClusterIPResource {
    [CmdletBinding()]
    param([string] $Name, [switch] $Renew, [switch] $Release, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            param([object] $address)
            if ($address.ResourceType -ne 'IP Address' -or -not (Get-Setting $address EnableDhcp)) {
                throw (New-Refusal ERROR_INVALID_STATE InvalidOperation "'$address' is not an IP address that comes from DHCP.")
            }
            if ($Release) { Invoke-Verb $address resources offline; Set-Setting $address Address '0.0.0.0' }
            $address
        }
    }
}

# The cluster reads the hardware of a VM directly, so it is always up to date. This only checks the resource.
function Update-ClusterVirtualMachineConfiguration {
    [CmdletBinding()]
    param([string] $Name, [guid] $VMId, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            if ($args[0].ResourceType -eq 'Virtual Machine Configuration') { return $args[0] }
            if ($Name -or $InputObject -is $args[0].GetType()) {
                throw (New-Refusal PSArgument InvalidArgument "'$($args[0])' is not the configuration of a virtual machine.")
            }
        }
    }
}
