# The monitoring of services and events in guests. `failsim guest fail-application` stands for the failure of any of
# them.

# A monitored event is named by its log, its source and its ID.
function Get-ItemName([Management.Automation.PSCmdlet] $Cmdlet) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $names = @($bound['Service'] ?? @())
    if ($bound['EventLog']) { $names += "$($bound.EventLog),$($bound['EventSource']),$($bound['EventId'])" }
    if ($bound['InputObject'] -and 'Failsim.MonitoredItem' -in $bound.InputObject.PSObject.TypeNames) {
        $names += $bound.InputObject.Name
    }
    if ($names) { return $names }
    throw (New-Refusal PSArgument InvalidArgument 'Give -Service, or -EventLog, -EventSource and -EventId.')
}

function Edit-MonitoredItem([Management.Automation.PSCmdlet] $Cmdlet, [object] $Machine) {
    $connection, $owner = (Get-Origin $Machine).Connection, "vm/$((Get-Row $Machine).name)"
    $isRemoval = $Cmdlet.MyInvocation.MyCommand.Verb -eq 'Remove'
    Edit-List $connection $owner MonitoredItems (Get-ItemName $Cmdlet) -Remove:$isRemoval
    Set-Setting $Machine CheckApplicationHealth ((Get-Setting $Machine MonitoredItems 'vm/{0}').Count -gt 0) 'vm/{0}'
}

function New-MonitoredItem([string[]] $Names) {
    foreach ($name in $Names) { [pscustomobject] @{ PSTypeName = 'Failsim.MonitoredItem'; Name = $name } }
}

function Get-ClusterVMMonitoredItem {
    # .SYNOPSIS
    # Gets the services and events that are monitored in a VM. The cmdlet ignores -Wait and returns at once.
    [CmdletBinding()]
    param([Alias('VM')] [string] $VirtualMachine, [guid] $VMId, [int] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet VirtualMachine -By VirtualMachine {
            param([object] $machine)
            New-MonitoredItem (Get-Setting $machine MonitoredItems 'vm/{0}')
        }
    }
}

function Add-ClusterVMMonitoredItem {
    # .SYNOPSIS
    # Starts monitoring services or an event in a VM; failsim guest fail-application simulates their failure. The cmdlet
    # ignores -Wait and returns at once.
    [CmdletBinding()]
    param([Alias('VM')] [string] $VirtualMachine, [guid] $VMId, [string[]] $Service, [string] $EventLog,
        [string] $EventSource, [int] $EventId, [switch] $OverrideServiceRecoveryActions, [int] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet VirtualMachine -By VirtualMachine {
            param([object] $machine)
            Edit-MonitoredItem $PSCmdlet $machine
            New-MonitoredItem (Get-ItemName $PSCmdlet)
        }
    }
}

function Remove-ClusterVMMonitoredItem {
    # .SYNOPSIS
    # Stops monitoring services or an event in a VM. The cmdlet ignores -Wait and returns at once.
    [CmdletBinding()]
    param([Alias('VM')] [string] $VirtualMachine, [guid] $VMId, [string[]] $Service, [string] $EventLog,
        [string] $EventSource, [int] $EventId, [int] $Wait, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [string] $Cluster)
    process {
        if ($InputObject -and 'Failsim.MonitoredItem' -in $InputObject.PSObject.TypeNames) {
            return Invoke-Step $PSCmdlet {
                $connection = Get-ClusterConnection $null $Cluster
                Edit-MonitoredItem $PSCmdlet (Find-ClusterObject $connection VirtualMachine $VirtualMachine)
            }
        }
        Invoke-OnCluster $PSCmdlet VirtualMachine -By VirtualMachine {
            param([object] $machine)
            Edit-MonitoredItem $PSCmdlet $machine
        }
    }
}
