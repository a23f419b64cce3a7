# The monitoring of services and events in guests. `failsim guest fail-application` stands for the failure of any of them.

# A monitored event is named by its log, its source and its ID.
function Get-ItemName([Management.Automation.PSCmdlet] $Cmdlet) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $names = @($bound['Service'] ?? @())
    if ($bound['EventLog']) { $names += "$($bound.EventLog),$($bound['EventSource']),$($bound['EventId'])" }
    if ($bound['InputObject'] -and 'Failsim.MonitoredItem' -in $bound.InputObject.PSObject.TypeNames) { $names += $bound.InputObject.Name }
    $names ? $names : $(throw (New-Refusal PSArgument InvalidArgument 'Give -Service, or -EventLog, -EventSource and -EventId.'))
}

function Edit-MonitoredItem([Management.Automation.PSCmdlet] $Cmdlet, [object] $Machine) {
    Edit-List (Get-Origin $Machine).Connection "vm/$((Get-Row $Machine).name)" MonitoredItems (Get-ItemName $Cmdlet) -Remove:($Cmdlet.MyInvocation.MyCommand.Verb -eq 'Remove')
    Set-Setting $Machine CheckApplicationHealth ((Get-Setting $Machine MonitoredItems 'vm/{0}').Count -gt 0) 'vm/{0}'
}

function New-MonitoredItem([string[]] $Names) {
    foreach ($name in $Names) { [pscustomobject] @{ PSTypeName = 'Failsim.MonitoredItem'; Name = $name } }
}

# Each of these cmdlets returns at once, which is all that -Wait can ask.
function Get-ClusterVMMonitoredItem {
    [CmdletBinding()]
    param([Alias('VM')] [string] $VirtualMachine, [guid] $VMId, [int] $Wait, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process { Invoke-OnCluster $PSCmdlet VirtualMachine -By VirtualMachine { New-MonitoredItem (Get-Setting $args[0] MonitoredItems 'vm/{0}') } }
}

function Add-ClusterVMMonitoredItem {
    [CmdletBinding()]
    param([Alias('VM')] [string] $VirtualMachine, [guid] $VMId, [string[]] $Service, [string] $EventLog, [string] $EventSource, [int] $EventId,
        [switch] $OverrideServiceRecoveryActions, [int] $Wait, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet VirtualMachine -By VirtualMachine { Edit-MonitoredItem $PSCmdlet $args[0]; New-MonitoredItem (Get-ItemName $PSCmdlet) }
    }
}

function Remove-ClusterVMMonitoredItem {
    [CmdletBinding()]
    param([Alias('VM')] [string] $VirtualMachine, [guid] $VMId, [string[]] $Service, [string] $EventLog, [string] $EventSource, [int] $EventId,
        [int] $Wait, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        if ($InputObject -and 'Failsim.MonitoredItem' -in $InputObject.PSObject.TypeNames) {
            return Invoke-Step $PSCmdlet { Edit-MonitoredItem $PSCmdlet (Find-ClusterObject (Get-ClusterConnection $null $Cluster) VirtualMachine $VirtualMachine) }
        }
        Invoke-OnCluster $PSCmdlet VirtualMachine -By VirtualMachine { Edit-MonitoredItem $PSCmdlet $args[0] }
    }
}
