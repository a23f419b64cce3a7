# The cmdlets for QoS policies and Data Center Bridging that are not generated. They shape no traffic.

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
    $policy = @{}
    foreach ($given in (Get-GivenValue $PSCmdlet -Except Name).GetEnumerator()) {
        # A policy has each value under the name of its parameter, and under a short name.
        if ($given.Value -isnot [switch]) {
            $policy[$given.Key] = $policy[$given.Key -replace 'MatchCondition|(8021)?Action.*'] = $given.Value
        }
        elseif ($given.Value) { $policy.Template = $given.Key }
    }
    New-RecordObject $PSCmdlet $Name { $policy }
}

# The default class has the priorities and the bandwidth that no other class has.
function Get-DefaultTrafficClass([object] $Node) {
    $rest = [ordered] @{
        Name = '[Default]'; Algorithm = 'ETS'; BandwidthPercentage = 100; Priority = 0..7; PSComputerName = $Node.Name
    }
    foreach ($class in Get-RecordObject $Node NetQosTrafficClass) {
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
        $classes = @(Get-DefaultTrafficClass $node; Get-RecordObject $node NetQosTrafficClass)
        Select-Matching $PSCmdlet $classes @{ Name = 'Name' } |
            Add-Member AliasProperty Bandwidth BandwidthPercentage -PassThru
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
            $all = @(Get-RecordObject $node NetQosDcbxSetting)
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
                Set-Record $node NetQosDcbxSetting $scope @{ Willing = $Willing }
            }
        }
    }
}
