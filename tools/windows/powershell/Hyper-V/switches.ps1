# Virtual switches. A VM moves only to nodes that have its switch.

function Find-Switch([object] $Node, [string] $Name) {
    $found = @(Get-Related $Node VMSwitch) -eq $Name
    if (-not $found) { throw (New-MissingRefusal VMSwitch $Name) }
    $found
}

function Get-VMSwitch {
    [CmdletBinding()]
    param([Alias('SwitchName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName,
        [Microsoft.HyperV.PowerShell.VMSwitchType[]] $SwitchType,
        [Parameter(ValueFromPipeline)] [Alias('SwitchId')] [guid[]] $Id, [pscredential[]] $Credential)
    process {
        Invoke-OnHyperV $PSCmdlet VMSwitch {
            if (($null -eq $SwitchType -or $args[0].SwitchType -in $SwitchType) -and (-not $Id -or [guid] $args[0].Id -in $Id)) { $args[0] }
        }
    }
}

# The properties of switch/NODE/NAME, by parameter.
$SwitchProperties = [ordered] @{
    SwitchType = 'SwitchType'; Notes = 'Notes'; AllowManagementOS = 'AllowManagementOS'; MinimumBandwidthMode = 'BandwidthReservationMode'
    EnableEmbeddedTeaming = 'EmbeddedTeamingEnabled'; EnableIov = 'IovEnabled'; EnablePacketDirect = 'PacketDirectEnabled'
    DefaultFlowMinimumBandwidthAbsolute = 'DefaultFlowMinimumBandwidthAbsolute'; DefaultFlowMinimumBandwidthWeight = 'DefaultFlowMinimumBandwidthWeight'
    DefaultQueueVmmqEnabled = 'DefaultQueueVmmqEnabled'; DefaultQueueVmmqQueuePairs = 'DefaultQueueVmmqQueuePairs'
    DefaultQueueVrssEnabled = 'DefaultQueueVrssEnabled'
}

# Returns the descriptions of the adapters that the cmdlet names. Scripts name those of their own servers, so any name is kept.
function Get-UplinkAdapter([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if (-not $bound['NetAdapterName']) { return $bound['NetAdapterInterfaceDescription'] }
    $adapters = @(Failsim\Get-NetAdapter -ComputerName $Node.Name).Where({ $_.DeviceID -like 'node/*' })
    foreach ($name in $bound.NetAdapterName) {
        $found = $adapters.Where({ $_.Name -eq $name }) + $adapters.Where({ $_.Name -eq (Get-Synonym $name) })
        if (-not $found) { Write-Caution $Cmdlet "$Node has no adapter '$name'. The switch records the name all the same." }
        $found ? $found[0].InterfaceDescription : $name
    }
}

function Set-Switch([Management.Automation.PSCmdlet] $Cmdlet, [object] $Switch) {
    $changes = Get-GivenProperty $Cmdlet $SwitchProperties
    if ($uplinks = Get-UplinkAdapter $Cmdlet (Get-Related $Switch ClusterNode)) { $changes.SwitchType, $changes.NetAdapters = 2, $uplinks }
    $origin = Get-Origin $Switch
    Set-Configuration $origin.Connection "switch/$($origin.Row.name)" $changes
}

function New-VMSwitch {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [Alias('SwitchName')] [string] $Name, [Microsoft.HyperV.PowerShell.VMSwitchType] $SwitchType,
        [Alias('InterfaceAlias')] [string[]] $NetAdapterName, [bool] $AllowManagementOS, [bool] $EnableEmbeddedTeaming,
        [Alias('CimSession')] [psobject[]] $ComputerName, [Alias('InterfaceDescription')] [string[]] $NetAdapterInterfaceDescription,
        [string] $Notes, [bool] $EnableIov, [bool] $EnablePacketDirect, [Microsoft.HyperV.PowerShell.VMSwitchBandwidthMode] $MinimumBandwidthMode,
        [pscredential[]] $Credential)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        $connection = (Get-Origin $node).Connection
        Invoke-AsHyperV { Invoke-Task $connection POST switches @{ name = $Name; node = $node.Name } }
        $switch = Find-Switch $node $Name
        Invoke-OrUndo { Set-Switch $PSCmdlet $switch } { Invoke-Task $connection DELETE switches, $Name @{ node = $node.Name } }
        $switch
    }
}

# Runs $Each for the switches that -VMSwitch holds or names.
function Invoke-OnSwitch([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Each) {
    Invoke-OnHyperV $Cmdlet VMSwitch -By None -From $Cmdlet.MyInvocation.BoundParameters['VMSwitch'] $Each
}

function Set-VMSwitch {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'SwitchName')] [psobject[]] $VMSwitch,
        [Alias('InterfaceAlias')] [string[]] $NetAdapterName, [string[]] $NetAdapterInterfaceDescription,
        [Microsoft.HyperV.PowerShell.VMSwitchType] $SwitchType, [bool] $AllowManagementOS, [string] $Notes,
        [long] $DefaultFlowMinimumBandwidthAbsolute, [long] $DefaultFlowMinimumBandwidthWeight, [bool] $DefaultQueueVmmqEnabled,
        [uint32] $DefaultQueueVmmqQueuePairs, [bool] $DefaultQueueVrssEnabled, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
        [pscredential[]] $Credential)
    process { Invoke-OnSwitch $PSCmdlet { if (Confirm-Change $PSCmdlet $args[0]) { Set-Switch $PSCmdlet $args[0]; if ($Passthru) { $args[0] } } } }
}

function Rename-VMSwitch {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'SwitchName')] [psobject[]] $VMSwitch, [Parameter(Mandatory)] [string] $NewName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
    process {
        Invoke-OnSwitch $PSCmdlet {
            if (-not (Confirm-Change $PSCmdlet $args[0])) { return }
            $origin = Get-Origin $args[0]
            Invoke-AsHyperV { Invoke-Task $origin.Connection POST switches, $origin.Row.label, rename @{ node = $origin.Row.node; to = $NewName } }
            if ($Passthru) { Find-Switch (Find-Computer $origin.Row.node) $NewName }
        }
    }
}

function Set-VMSwitchTeam {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'SwitchName')] [psobject[]] $VMSwitch, [Alias('InterfaceAlias')] [string[]] $NetAdapterName,
        [string[]] $NetAdapterInterfaceDescription, [ValidateSet('SwitchIndependent')] [string] $TeamingMode,
        [Microsoft.HyperV.PowerShell.VMSwitchLoadBalancingAlgorithm] $LoadBalancingAlgorithm, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnSwitch $PSCmdlet {
            if (-not $args[0].EmbeddedTeamingEnabled) { throw (New-Refusal InvalidParameter InvalidArgument "'$($args[0])' is not a team.") }
            if (-not (Confirm-Change $PSCmdlet $args[0])) { return }
            Set-Switch $PSCmdlet $args[0]
            Set-AdapterSetting $args[0] (Get-SwitchPartId $args[0] team) (Get-GivenProperty $PSCmdlet @{ LoadBalancingAlgorithm = 'Algorithm' })
            if ($Passthru) { Get-VMSwitchTeam $args[0] }
        }
    }
}

function Get-VMSwitchTeam {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('Name', 'SwitchName')] [psobject[]] $VMSwitch, [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential)
    process {
        Invoke-OnSwitch $PSCmdlet {
            if (-not $args[0].EmbeddedTeamingEnabled) { return }
            [pscustomobject] @{
                Name = $args[0].Name; Id = $args[0].Id; NetAdapterInterfaceDescription = $args[0].NetAdapterInterfaceDescriptions
                NetAdapterInterfaceGuid = $args[0].NetAdapterInterfaceGuid
                TeamingMode = 'SwitchIndependent'; LoadBalancingAlgorithm = (Get-AdapterSetting $args[0] (Get-SwitchPartId $args[0] team))['Algorithm'] ?? 'HyperVPort'
            }
        }
    }
}

foreach ($command in 'Add-VMSwitchTeamMember', 'Remove-VMSwitchTeamMember') {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMSwitchName', 'SwitchName')] [psobject[]] $VMSwitch,
            [Alias('InterfaceAlias')] [string[]] $NetAdapterName, [string[]] $NetAdapterInterfaceDescription, [switch] $Passthru,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            $isAdded = $MyInvocation.MyCommand.Verb -eq 'Add'
            Invoke-OnSwitch $PSCmdlet {
                param([object] $switch)
                $named, $origin = @(Get-UplinkAdapter $PSCmdlet (Get-Related $switch ClusterNode)), (Get-Origin $switch)
                if (-not (Confirm-Change $PSCmdlet $switch)) { return }
                Update-ListProperty $origin.Connection "switch/$($origin.Row.name)" NetAdapters {
                    param([string[]] $members)
                    $team = @($isAdded ? $members + $named : $members.Where({ $_ -notin $named }) | Select-Object -Unique)
                    if (-not $switch.EmbeddedTeamingEnabled -or -not $team -or $team.Count -eq $members.Count) {
                        throw (New-Refusal InvalidParameter InvalidArgument "'$switch' is not a team, or the change would leave it empty or the same.")
                    }
                    $team
                }
                if ($Passthru) { $switch }
            }
        }
    }
}

function Remove-VMSwitch {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [Alias('SwitchName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VMSwitch[]] $VMSwitch, [switch] $Force, [pscredential[]] $Credential)
    process {
        Invoke-OnHyperV $PSCmdlet VMSwitch -From $VMSwitch {
            if (-not (Confirm-Change $PSCmdlet $args[0] -Ask)) { return }
            $origin = Get-Origin $args[0]
            Invoke-AsHyperV { Invoke-Task $origin.Connection DELETE switches, $origin.Row.label @{ node = $origin.Row.node } }
        }
    }
}
