# Virtual switches. A VM moves only to nodes that have its switch.

function Find-Switch([object] $Node, [string] $Name) {
    $found = @(Get-Related $Node VMSwitch) -eq $Name
    if (-not $found) { throw (New-MissingRefusal VMSwitch $Name) }
    $found
}

function Get-VMSwitch {
    # .SYNOPSIS
    # Gets the virtual switches of a node.
    [CmdletBinding()]
    param([Alias('SwitchName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName,
        [Microsoft.HyperV.PowerShell.VMSwitchType[]] $SwitchType,
        [Parameter(ValueFromPipeline)] [Alias('SwitchId')] [guid[]] $Id, [pscredential[]] $Credential)
    process {
        Invoke-OnHyperV $PSCmdlet VMSwitch {
            param([object] $switch)
            $isOfType = $null -eq $SwitchType -or $switch.SwitchType -in $SwitchType
            if ($isOfType -and (-not $Id -or [guid] $switch.Id -in $Id)) { $switch }
        }
    }
}

# The properties of switch/NODE/NAME, by parameter.
$SwitchProperties = [ordered] @{
    SwitchType = 'SwitchType'; Notes = 'Notes'; AllowManagementOS = 'AllowManagementOS'
    MinimumBandwidthMode = 'BandwidthReservationMode'
    EnableEmbeddedTeaming = 'EmbeddedTeamingEnabled'
    EnableIov = 'IovEnabled'; EnablePacketDirect = 'PacketDirectEnabled'
    DefaultFlowMinimumBandwidthAbsolute = 'DefaultFlowMinimumBandwidthAbsolute'
    DefaultFlowMinimumBandwidthWeight = 'DefaultFlowMinimumBandwidthWeight'
    DefaultQueueVmmqEnabled = 'DefaultQueueVmmqEnabled'; DefaultQueueVmmqQueuePairs = 'DefaultQueueVmmqQueuePairs'
    DefaultQueueVrssEnabled = 'DefaultQueueVrssEnabled'
}

# Returns the descriptions of the adapters that the cmdlet names. Scripts name those of their own servers, so any name
# is kept.
function Get-UplinkAdapter([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if (-not $bound['NetAdapterName']) { return $bound['NetAdapterInterfaceDescription'] }
    $adapters = @(Failsim\Get-NetAdapter -ComputerName $Node.Name).Where({ $_.DeviceID -like 'node/*' })
    foreach ($name in $bound.NetAdapterName) {
        $found = $adapters.Where({ $_.Name -eq $name }) + $adapters.Where({ $_.Name -eq (Get-Synonym $name) })
        if (-not $found) {
            Write-Caution $Cmdlet "$Node has no adapter '$name'. The switch stores the name anyway."
        }
        $found ? $found[0].InterfaceDescription : $name
    }
}

function Set-Switch([Management.Automation.PSCmdlet] $Cmdlet, [object] $Switch) {
    $changes = Get-GivenProperty $Cmdlet $SwitchProperties
    if ($uplinks = Get-UplinkAdapter $Cmdlet (Get-Related $Switch ClusterNode)) {
        $changes.SwitchType, $changes.NetAdapters = 2, $uplinks
    }
    $origin = Get-Origin $Switch
    Set-Configuration $origin.Connection "switch/$($origin.Row.name)" $changes
}

function New-VMSwitch {
    # .SYNOPSIS
    # Creates a virtual switch on a node. The name of an adapter that the node lacks is accepted with a warning.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [Alias('SwitchName')] [string] $Name,
        [Microsoft.HyperV.PowerShell.VMSwitchType] $SwitchType,
        [Alias('InterfaceAlias')] [string[]] $NetAdapterName, [bool] $AllowManagementOS, [bool] $EnableEmbeddedTeaming,
        [Alias('CimSession')] [psobject[]] $ComputerName,
        [Alias('InterfaceDescription')] [string[]] $NetAdapterInterfaceDescription, [string] $Notes, [bool] $EnableIov,
        [bool] $EnablePacketDirect, [Microsoft.HyperV.PowerShell.VMSwitchBandwidthMode] $MinimumBandwidthMode,
        [pscredential[]] $Credential)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        $connection = (Get-Origin $node).Connection
        Invoke-AsHyperV { Invoke-Task $connection POST switches @{ name = $Name; node = $node.Name } }
        $switch = Find-Switch $node $Name
        Invoke-OrUndo {
            Set-Switch $PSCmdlet $switch
        } {
            Invoke-Task $connection DELETE switches, $Name @{ node = $node.Name }
        }
        $switch
    }
}

# Runs $Each for the switches that -VMSwitch holds or names.
function Invoke-OnSwitch([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Each) {
    Invoke-OnHyperV $Cmdlet VMSwitch -By None -From $Cmdlet.MyInvocation.BoundParameters['VMSwitch'] $Each
}

function Set-VMSwitch {
    # .SYNOPSIS
    # Changes the type, the physical adapters or the other settings of a virtual switch. Bandwidth and queue settings
    # are stored, but have no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'SwitchName')] [psobject[]] $VMSwitch,
        [Alias('InterfaceAlias')] [string[]] $NetAdapterName, [string[]] $NetAdapterInterfaceDescription,
        [Microsoft.HyperV.PowerShell.VMSwitchType] $SwitchType, [bool] $AllowManagementOS, [string] $Notes,
        [long] $DefaultFlowMinimumBandwidthAbsolute, [long] $DefaultFlowMinimumBandwidthWeight,
        [bool] $DefaultQueueVmmqEnabled, [uint32] $DefaultQueueVmmqQueuePairs, [bool] $DefaultQueueVrssEnabled,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
    process {
        Invoke-OnSwitch $PSCmdlet {
            param([object] $switch)
            if (Confirm-Change $PSCmdlet $switch) { Set-Switch $PSCmdlet $switch; if ($Passthru) { $switch } }
        }
    }
}

function Rename-VMSwitch {
    # .SYNOPSIS
    # Gives a virtual switch a new name on one node.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'SwitchName')] [psobject[]] $VMSwitch,
        [Parameter(Mandatory)] [string] $NewName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
    process {
        Invoke-OnSwitch $PSCmdlet {
            param([object] $switch)
            if (-not (Confirm-Change $PSCmdlet $switch)) { return }
            $origin = Get-Origin $switch
            $body = @{ node = $origin.Row.node; to = $NewName }
            Invoke-AsHyperV { Invoke-Task $origin.Connection POST switches, $origin.Row.label, rename $body }
            if ($Passthru) { Find-Switch (Find-Computer $origin.Row.node) $NewName }
        }
    }
}

function Set-VMSwitchTeam {
    # .SYNOPSIS
    # Stores the members and the load balancing algorithm of a switch's embedded team.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'SwitchName')] [psobject[]] $VMSwitch,
        [Alias('InterfaceAlias')] [string[]] $NetAdapterName,
        [string[]] $NetAdapterInterfaceDescription, [ValidateSet('SwitchIndependent')] [string] $TeamingMode,
        [Microsoft.HyperV.PowerShell.VMSwitchLoadBalancingAlgorithm] $LoadBalancingAlgorithm, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnSwitch $PSCmdlet {
            param([object] $switch)
            if (-not $switch.EmbeddedTeamingEnabled) {
                throw (New-Refusal InvalidParameter InvalidArgument "'$switch' is not a team.")
            }
            if (-not (Confirm-Change $PSCmdlet $switch)) { return }
            Set-Switch $PSCmdlet $switch
            $changes = Get-GivenProperty $PSCmdlet @{ LoadBalancingAlgorithm = 'Algorithm' }
            Set-AdapterSetting $switch (Get-SwitchPartId $switch team) $changes
            if ($Passthru) { Get-VMSwitchTeam $switch }
        }
    }
}

function Get-VMSwitchTeam {
    # .SYNOPSIS
    # Gets the embedded teams of virtual switches. A switch without a team is skipped.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('Name', 'SwitchName')] [psobject[]] $VMSwitch,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnSwitch $PSCmdlet {
            param([object] $switch)
            if (-not $switch.EmbeddedTeamingEnabled) { return }
            [pscustomobject] @{
                Name = $switch.Name; Id = $switch.Id
                NetAdapterInterfaceDescription = $switch.NetAdapterInterfaceDescriptions
                NetAdapterInterfaceGuid = $switch.NetAdapterInterfaceGuid
                TeamingMode = 'SwitchIndependent'
                LoadBalancingAlgorithm =
                    (Get-AdapterSetting $switch (Get-SwitchPartId $switch team))['Algorithm'] ?? 'HyperVPort'
            }
        }
    }
}

foreach ($command in 'Add-VMSwitchTeamMember', 'Remove-VMSwitchTeamMember') {
    Add-Command $command {
        # .SYNOPSIS
        # Adds or removes physical adapters of a switch's embedded team. The team must keep at least one member.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMSwitchName', 'SwitchName')] [psobject[]] $VMSwitch,
            [Alias('InterfaceAlias')] [string[]] $NetAdapterName, [string[]] $NetAdapterInterfaceDescription,
            [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            $isAdded = $MyInvocation.MyCommand.Verb -eq 'Add'
            Invoke-OnSwitch $PSCmdlet {
                param([object] $switch)
                $named, $origin = @(Get-UplinkAdapter $PSCmdlet (Get-Related $switch ClusterNode)), (Get-Origin $switch)
                if (-not (Confirm-Change $PSCmdlet $switch)) { return }
                Update-ListProperty $origin.Connection "switch/$($origin.Row.name)" NetAdapters {
                    param([string[]] $members)
                    $team = @($isAdded ? $members + $named : $members.Where({ $_ -notin $named }) |
                        Select-Object -Unique)
                    if (-not $switch.EmbeddedTeamingEnabled -or -not $team -or $team.Count -eq $members.Count) {
                        $message = "'$switch' is not a team, or the change would leave it empty or the same."
                        throw (New-Refusal InvalidParameter InvalidArgument $message)
                    }
                    $team
                }
                if ($Passthru) { $switch }
            }
        }
    }
}

function Remove-VMSwitch {
    # .SYNOPSIS
    # Deletes a virtual switch from a node.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [Alias('SwitchName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VMSwitch[]] $VMSwitch, [switch] $Force, [pscredential[]] $Credential)
    process {
        Invoke-OnHyperV $PSCmdlet VMSwitch -From $VMSwitch {
            param([object] $switch)
            if (-not (Confirm-Change $PSCmdlet $switch -Ask)) { return }
            $origin = Get-Origin $switch
            Invoke-AsHyperV {
                Invoke-Task $origin.Connection DELETE switches, $origin.Row.label @{ node = $origin.Row.node }
            }
        }
    }
}
