# Quality of service: policies, Data Center Bridging and the bandwidth limits of SMB. They are stored with the node, and
# do not shape the cluster's traffic.

function New-NetQosPolicy {
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param([Parameter(Mandatory, Position = 0)] [string] $Name, [switch] $Cluster, [switch] $Default, [switch] $FCOE, [switch] $iSCSI, [switch] $LiveMigration,
        [switch] $NFS, [switch] $SMB, [uint16] $NetDirectPortMatchCondition, [ValidateSet('TCP', 'UDP', 'Both')] [string] $IPProtocolMatchCondition,
        [Alias('IPDstPort')] [uint16] $IPDstPortMatchCondition, [uint16] $IPPortMatchCondition, [string] $IPDstPrefixMatchCondition,
        [string] $AppPathNameMatchCondition, [ValidateRange(0, 7)] [sbyte] $PriorityValue8021Action, [ValidateRange(0, 63)] [sbyte] $DSCPAction,
        [ValidateRange(1, 100)] [byte] $MinBandwidthWeightAction, [uint64] $ThrottleRateActionBitsPerSecond, [string] $NetworkProfile, [uint32] $Precedence,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    $policy = [ordered] @{ Owner = 'Group Policy (Machine)'; NetworkProfile = 'All'; Precedence = 127; Template = 'None' }
    foreach ($given in (Get-GivenValue $PSCmdlet -Except Name).GetEnumerator()) {
        # A policy has each value under the name of its parameter, and under a short name.
        if ($given.Value -isnot [switch]) { $policy[$given.Key] = $policy[$given.Key -replace 'MatchCondition|(8021)?Action.*'] = $given.Value }
        elseif ($given.Value) { $policy.Template = $given.Key }
    }
    New-HostObject $PSCmdlet $Name { $policy }
}

# The default class has the priorities and the bandwidth that no other class has.
function Get-DefaultTrafficClass([object] $Node) {
    $rest = [ordered] @{ Name = '[Default]'; Algorithm = 'ETS'; BandwidthPercentage = 100; Priority = 0..7; PSComputerName = $Node.Name }
    foreach ($class in Get-HostObject $Node NetQosTrafficClass) {
        $rest.BandwidthPercentage -= $class.BandwidthPercentage
        $rest.Priority = @($rest.Priority.Where({ $_ -notin $class.Priority }))
    }
    [pscustomobject] $rest
}

function Get-NetQosTrafficClass {
    [CmdletBinding()]
    param([string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        Select-Matching $PSCmdlet @(Get-DefaultTrafficClass $args[0]; Get-HostObject $args[0] NetQosTrafficClass) @{ Name = 'Name' } |
            Add-Member AliasProperty Bandwidth BandwidthPercentage -PassThru
    }
}

function New-NetQosTrafficClass {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [ValidateSet('ETS', 'Strict')] [string] $Algorithm,
        [Parameter(Mandatory)] [ValidateRange(0, 7)] [int[]] $Priority, [byte] $BandwidthPercentage, [Alias('CimSession')] [psobject[]] $ComputerName)
    New-HostObject $PSCmdlet $Name {
        $free = Get-DefaultTrafficClass $args[0]
        if ($BandwidthPercentage -gt $free.BandwidthPercentage -or $Priority.Where({ $_ -notin $free.Priority }).Count) {
            throw (New-Refusal ERROR_INVALID_PARAMETER InvalidArgument "Only $($free.BandwidthPercentage) % and the priorities $($free.Priority -join ', ') are free.")
        }
        [ordered] @{ Algorithm = $Algorithm; BandwidthPercentage = $BandwidthPercentage; Priority = $Priority }
    }
}

foreach ($verb in 'Get', 'Enable', 'Disable') {
    Add-Command "$verb-NetQosFlowControl" {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipelineByPropertyName)] [ValidateRange(0, 7)] [int[]] $Priority,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
        process {
            $verb = $MyInvocation.MyCommand.Verb
            $change = $verb -eq 'Get' ? $null : { Set-HostObject $args[0] NetQosFlowControl $args[1].Name @{ Enabled = $verb -eq 'Enable' } }
            Invoke-OnHostObject $PSCmdlet $change -By Priority -BuiltIn (0..7).ForEach({ [ordered] @{ Name = "Priority $_"; Priority = $_; Enabled = $false } })
        }
    }
}

# Returns the name of the adapter whose setting the cmdlet means, or Global.
function Get-DcbxScope([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node) {
    if (-not $Cmdlet.MyInvocation.BoundParameters['InterfaceAlias']) { return 'Global' }
    Select-Matching $Cmdlet @(Get-NetAdapter -ComputerName $Node) @{ InterfaceAlias = 'Name' } | ForEach-Object Name
}

# An adapter without a setting of its own has the global one.
function Get-NetQosDcbxSetting {
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('IfAlias')] [string] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            $all = @(Get-HostObject $args[0] NetQosDcbxSetting @{ Name = 'Global'; Willing = $true })
            foreach ($scope in Get-DcbxScope $PSCmdlet $args[0]) { ($all | Where-Object Name -EQ $scope) ?? $all[0] }
        }
    }
}

function Set-NetQosDcbxSetting {
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('IfAlias')] [string] $InterfaceAlias, [Parameter(Mandatory)] [bool] $Willing, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        foreach ($scope in Get-DcbxScope $PSCmdlet $args[0]) { if (Confirm-Change $PSCmdlet $scope) { Set-HostObject $args[0] NetQosDcbxSetting $scope @{ Willing = $Willing } } }
    }
}

function Get-SmbBandwidthLimit {
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Category,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process { Invoke-OnHostObject $PSCmdlet -By Category }
}

function Set-SmbBandwidthLimit {
    [CmdletBinding()]
    param([Parameter(Mandatory)] [ValidateSet('Default', 'VirtualMachine', 'LiveMigration', 'StorageReplication')] [string] $Category,
        [Parameter(Mandatory)] [uint64] $BytesPerSecond, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet { Set-HostObject $args[0] SmbBandwidthLimit $Category (Get-GivenValue $PSCmdlet) }
}
