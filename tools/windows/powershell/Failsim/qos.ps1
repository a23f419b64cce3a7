# Quality of service: policies, Data Center Bridging and the bandwidth limits of SMB. They are stored with the node, and
# do not shape the cluster's traffic.

function New-NetQosPolicy {
    # .SYNOPSIS
    # Creates a QoS policy. The policy is stored, but shapes no traffic.
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param([Parameter(Mandatory, Position = 0)] [string] $Name, [switch] $Cluster, [switch] $Default, [switch] $FCOE,
        [switch] $iSCSI, [switch] $LiveMigration, [switch] $NFS, [switch] $SMB, [uint16] $NetDirectPortMatchCondition,
        [ValidateSet('TCP', 'UDP', 'Both')] [string] $IPProtocolMatchCondition,
        [Alias('IPDstPort')] [uint16] $IPDstPortMatchCondition, [uint16] $IPPortMatchCondition,
        [string] $IPDstPrefixMatchCondition, [string] $AppPathNameMatchCondition,
        [ValidateRange(0, 7)] [sbyte] $PriorityValue8021Action, [ValidateRange(0, 63)] [sbyte] $DSCPAction,
        [ValidateRange(1, 100)] [byte] $MinBandwidthWeightAction, [uint64] $ThrottleRateActionBitsPerSecond,
        [string] $NetworkProfile, [uint32] $Precedence, [Alias('CimSession')] [psobject[]] $ComputerName)
    $policy = [ordered] @{
        Owner = 'Group Policy (Machine)'; NetworkProfile = 'All'; Precedence = 127; Template = 'None'
    }
    foreach ($given in (Get-GivenValue $PSCmdlet -Except Name).GetEnumerator()) {
        # A policy has each value under the name of its parameter, and under a short name.
        if ($given.Value -isnot [switch]) {
            $policy[$given.Key] = $policy[$given.Key -replace 'MatchCondition|(8021)?Action.*'] = $given.Value
        }
        elseif ($given.Value) { $policy.Template = $given.Key }
    }
    New-HostObject $PSCmdlet $Name { $policy }
}

# The default class has the priorities and the bandwidth that no other class has.
function Get-DefaultTrafficClass([object] $Node) {
    $rest = [ordered] @{
        Name = '[Default]'; Algorithm = 'ETS'; BandwidthPercentage = 100; Priority = 0..7; PSComputerName = $Node.Name
    }
    foreach ($class in Get-HostObject $Node NetQosTrafficClass) {
        $rest.BandwidthPercentage -= $class.BandwidthPercentage
        $rest.Priority = @($rest.Priority.Where({ $_ -notin $class.Priority }))
    }
    [pscustomobject] $rest
}

function Get-NetQosTrafficClass {
    # .SYNOPSIS
    # Gets the traffic classes of a node, including the default class.
    [CmdletBinding()]
    param([string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $classes = @(Get-DefaultTrafficClass $node; Get-HostObject $node NetQosTrafficClass)
        Select-Matching $PSCmdlet $classes @{ Name = 'Name' } |
            Add-Member AliasProperty Bandwidth BandwidthPercentage -PassThru
    }
}

function New-NetQosTrafficClass {
    # .SYNOPSIS
    # Creates a traffic class from unassigned priorities and bandwidth. The class is stored, but shapes no traffic.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name,
        [Parameter(Mandatory)] [ValidateSet('ETS', 'Strict')] [string] $Algorithm,
        [Parameter(Mandatory)] [ValidateRange(0, 7)] [int[]] $Priority, [byte] $BandwidthPercentage,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    New-HostObject $PSCmdlet $Name {
        param([object] $node)
        $free = Get-DefaultTrafficClass $node
        if ($BandwidthPercentage -gt $free.BandwidthPercentage -or
            $Priority.Where({ $_ -notin $free.Priority }).Count) {
            $reason = "Only $($free.BandwidthPercentage) % and the priorities $($free.Priority -join ', ') are free."
            throw (New-Refusal ERROR_INVALID_PARAMETER InvalidArgument $reason)
        }
        [ordered] @{ Algorithm = $Algorithm; BandwidthPercentage = $BandwidthPercentage; Priority = $Priority }
    }
}

foreach ($verb in 'Get', 'Enable', 'Disable') {
    Add-Command "$verb-NetQosFlowControl" {
        # .SYNOPSIS
        # Gets, enables or disables flow control by priority. The setting is stored, but has no effect.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipelineByPropertyName)] [ValidateRange(0, 7)] [int[]] $Priority,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')]
            [psobject[]] $ComputerName)
        process {
            $verb = $MyInvocation.MyCommand.Verb
            $change = $verb -eq 'Get' ? $null : {
                param([object] $node, [object] $flowControl)
                Set-HostObject $node NetQosFlowControl $flowControl.Name @{ Enabled = $verb -eq 'Enable' }
            }
            $defaults = (0..7).ForEach({ [ordered] @{ Name = "Priority $_"; Priority = $_; Enabled = $false } })
            Invoke-OnHostObject $PSCmdlet $change -By Priority -BuiltIn $defaults
        }
    }
}

# Returns the name of the adapter whose setting the cmdlet means, or Global.
function Get-DcbxScope([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node) {
    if (-not $Cmdlet.MyInvocation.BoundParameters['InterfaceAlias']) { return 'Global' }
    Select-Matching $Cmdlet @(Get-NetAdapter -ComputerName $Node) @{ InterfaceAlias = 'Name' } | ForEach-Object Name
}

function Get-NetQosDcbxSetting {
    # .SYNOPSIS
    # Gets the DCBX setting of a node or an adapter. An adapter without a setting of its own has the global one.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('IfAlias')] [string] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $all = @(Get-HostObject $node NetQosDcbxSetting @{ Name = 'Global'; Willing = $true })
            foreach ($scope in Get-DcbxScope $PSCmdlet $node) { ($all | Where-Object Name -EQ $scope) ?? $all[0] }
        }
    }
}

function Set-NetQosDcbxSetting {
    # .SYNOPSIS
    # Changes the DCBX setting Willing of a node or an adapter. It is stored, but has no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('IfAlias')] [string] $InterfaceAlias, [Parameter(Mandatory)] [bool] $Willing,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        foreach ($scope in Get-DcbxScope $PSCmdlet $node) {
            if (Confirm-Change $PSCmdlet $scope) {
                Set-HostObject $node NetQosDcbxSetting $scope @{ Willing = $Willing }
            }
        }
    }
}

function Get-SmbBandwidthLimit {
    # .SYNOPSIS
    # Gets the SMB bandwidth limits that are stored for a node.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Category,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process { Invoke-OnHostObject $PSCmdlet -By Category }
}

function Set-SmbBandwidthLimit {
    # .SYNOPSIS
    # Stores an SMB bandwidth limit, which has no effect. To limit migrations, set the node property
    # MigrationBandwidthLimit.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [ValidateSet('Default', 'VirtualMachine', 'LiveMigration', 'StorageReplication')]
        [string] $Category, [Parameter(Mandatory)] [uint64] $BytesPerSecond,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        Set-HostObject $node SmbBandwidthLimit $Category (Get-GivenValue $PSCmdlet)
    }
}
