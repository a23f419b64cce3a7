# The network adapters of VMs.

function Get-VMNetworkAdapter {
    # .SYNOPSIS
    # Gets the network adapters of VMs or, with -ManagementOS, the virtual adapters of the node.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('VM')] [ValidateNotNull()] [psobject[]] $VMName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $ManagementOS, [switch] $All, [string] $SwitchName,
        [pscredential[]] $Credential, [Nullable[bool]] $IsLegacy)
    process {
        $onSwitch = { -not $SwitchName -or $_.SwitchName -eq $SwitchName }
        if (-not $ManagementOS) {
            Invoke-OnPart $PSCmdlet VMNetworkAdapter |
                Where-Object { $null -eq $IsLegacy -or $_.IsLegacy -eq $IsLegacy } |
                Where-Object $onSwitch
        }
        if (-not $ManagementOS -and -not $All) { return }
        # With -ManagementOS, the first argument is the adapter's name.
        $names = $Name ?? ($ManagementOS ? $VMName : $null)
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            Select-ManagementAdapter $node $names | Where-Object $onSwitch
        }
    }
}

function Set-Adapter([Management.Automation.PSCmdlet] $Cmdlet, [object] $Adapter, [hashtable] $Body,
    [string] $Verb = 'set-adapter') {
    if (-not (Confirm-Change $Cmdlet $Adapter)) { return }
    $slot = (Get-Origin $Adapter).Entry.slot
    Invoke-Hardware $Adapter $Verb ($Body + @{ slot = $slot })
    if ($Cmdlet.MyInvocation.BoundParameters['Passthru']) {
        $adapters = @(Get-Part (Get-Related $Adapter VirtualMachine) VMNetworkAdapter)
        $adapters.Where({ (Get-Origin $_).Entry.slot -eq $slot })
    }
}

function Add-VMNetworkAdapter {
    # .SYNOPSIS
    # Adds a network adapter to a VM or, with -ManagementOS, to the node. The adapters of a node need distinct names.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [string] $SwitchName,
        [Alias('VMNetworkAdapterName')] [ValidateNotNullOrEmpty()] [string] $Name, [string] $StaticMacAddress,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [switch] $DynamicMacAddress,
        [bool] $IsLegacy,
        [Microsoft.HyperV.PowerShell.OnOffState] $DeviceNaming, [pscredential[]] $Credential, [switch] $ManagementOS)
    process {
        if (Test-ManagementCall $PSCmdlet) { return Add-ManagementAdapter $PSCmdlet $SwitchName $Name }
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            $body = Get-Body $PSCmdlet @{ Name = 'name'; SwitchName = 'switch'; StaticMacAddress = 'mac' }
            $body += Get-PassiveField $machine VMNetworkAdapter $PSCmdlet.MyInvocation.BoundParameters
            Invoke-Hardware $machine add-adapter $body
            if ($Passthru) { @(Get-Part $machine VMNetworkAdapter)[-1] }
        }
    }
}

function Remove-VMNetworkAdapter {
    # .SYNOPSIS
    # Removes network adapters from a VM or, with -ManagementOS, from the node.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName, [switch] $ManagementOS,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential, [string] $SwitchName)
    process {
        if (Test-ManagementCall $PSCmdlet) {
            return Edit-ManagementAdapter $PSCmdlet @() ${function:Remove-ManagementAdapter}
        }
        Invoke-OnPart $PSCmdlet VMNetworkAdapter {
            param([object] $adapter)
            if ($SwitchName -in '', $adapter.SwitchName) { Set-Adapter $PSCmdlet $adapter @{} remove-adapter }
        }
    }
}

function Set-VMNetworkAdapter {
    # .SYNOPSIS
    # Changes the settings of a network adapter. Bandwidth limits and offloads are stored, but have no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName, [switch] $ManagementOS,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [string] $StaticMacAddress, [switch] $DynamicMacAddress,
        [Microsoft.HyperV.PowerShell.OnOffState] $MacAddressSpoofing,
        [Microsoft.HyperV.PowerShell.OnOffState] $DhcpGuard, [Microsoft.HyperV.PowerShell.OnOffState] $RouterGuard,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
        [Microsoft.HyperV.PowerShell.OnOffState] $AllowTeaming, [Microsoft.HyperV.PowerShell.OnOffState] $DeviceNaming,
        [Microsoft.HyperV.PowerShell.OnOffState] $FixSpeed10G,
        [Microsoft.HyperV.PowerShell.OnOffState] $IeeePriorityTag,
        [Microsoft.HyperV.PowerShell.IovInterruptModerationValue] $IovInterruptModeration,
        [Alias('PortMirroring')] [Microsoft.HyperV.PowerShell.VMNetworkAdapterPortMirroringMode] $PortMirroringMode,
        [uint32] $DynamicIPAddressLimit, [uint32] $IovQueuePairsRequested, [uint32] $IovWeight, [uint32] $StormLimit,
        [Alias('IPsecOffloadMaximumSecurityAssociation')] [uint32] $IPsecOffloadMaxSA, [uint32] $VirtualSubnetId,
        [uint32] $VmqWeight, [long] $MaximumBandwidth, [long] $MinimumBandwidthAbsolute,
        [uint32] $MinimumBandwidthWeight, [bool] $NotMonitoredInCluster,
        [uint32] $PacketDirectModerationCount, [uint32] $PacketDirectModerationInterval, [uint32] $PacketDirectNumProcs,
        [string] $TestReplicaPoolName, [string] $TestReplicaSwitchName,
        [Alias('VrssEnabled')] [bool] $VrssEnabledRequested, [Alias('VmmqEnabled')] [bool] $VmmqEnabledRequested,
        [Alias('VmmqQueuePairs')] [uint32] $VmmqQueuePairsRequested, [string[]] $MandatoryFeatureId,
        [ValidateSet('', 'Primordial')] [string] $ResourcePoolName, [pscredential[]] $Credential)
    process {
        if (Test-ManagementCall $PSCmdlet) {
            $stored = $BandwidthSettings + $OnOffSettings
            return Edit-ManagementAdapter $PSCmdlet $stored.Keys { Get-GivenProperty $PSCmdlet $stored }
        }
        $changes = Get-Body $PSCmdlet @{
            MacAddressSpoofing = 'mac_spoofing'; DhcpGuard = 'dhcp_guard'; RouterGuard = 'router_guard'
        }
        if ($StaticMacAddress -or $DynamicMacAddress) { $changes.mac = $StaticMacAddress }
        if ($MandatoryFeatureId) { Write-Unsimulated $PSCmdlet MandatoryFeatureId }
        $values = @{} + $PSBoundParameters
        if ($values.ContainsKey('NotMonitoredInCluster')) { $values.ClusterMonitored = -not $NotMonitoredInCluster }
        Invoke-OnPart $PSCmdlet VMNetworkAdapter {
            param([object] $adapter)
            Set-Adapter $PSCmdlet $adapter ($changes + (Get-PassiveField $adapter VMNetworkAdapter $values))
        }
    }
}

function Rename-VMNetworkAdapter {
    # .SYNOPSIS
    # Renames a network adapter of a VM or, with -ManagementOS, of the node.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName, [switch] $ManagementOS,
        [Parameter(Mandatory)] [string] $NewName, [Alias('VMNetworkAdapterName')] [string[]] $Name,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
    process {
        if (Test-ManagementCall $PSCmdlet) {
            return Edit-ManagementAdapter $PSCmdlet NewName { @{ Name = $NewName; Alias = $null } }
        }
        Invoke-OnPart $PSCmdlet VMNetworkAdapter {
            param([object] $adapter)
            Set-Adapter $PSCmdlet $adapter @{ name = $NewName }
        }
    }
}

function Connect-VMNetworkAdapter {
    # .SYNOPSIS
    # Attaches the network adapters of a VM to a virtual switch.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMNetworkAdapter')] [psobject[]] $VMName,
        [Parameter(Mandatory, ValueFromPipeline)] [Alias('VMSwitch')] [string] $SwitchName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Passthru, [pscredential[]] $Credential)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter {
            param([object] $adapter)
            Set-Adapter $PSCmdlet $adapter @{ switch = $SwitchName }
        }
    }
}

function Disconnect-VMNetworkAdapter {
    # .SYNOPSIS
    # Detaches the network adapters of a VM from their virtual switches.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMNetworkAdapter')] [psobject[]] $VMName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Passthru, [pscredential[]] $Credential)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter {
            param([object] $adapter)
            Set-Adapter $PSCmdlet $adapter @{ switch = '' }
        }
    }
}

function New-VlanReport([psobject] $Adapter) {
    $vlan = $Adapter.VlanSetting | Select-Object *
    $vlan | Add-Member -PassThru -TypeName Failsim.VlanSetting -NotePropertyMembers ([ordered] @{
            ParentAdapter = $Adapter; VMName = $Adapter.VMName
            VMNetworkAdapterName = $Adapter.Name; Mode = $vlan.OperationMode
            VlanList = switch ("$($vlan.OperationMode)") {
                Access { $vlan.AccessVlanId }
                Trunk { "$($vlan.NativeVlanId),$($vlan.AllowedVlanIdListString)" }
            }
        })
}

function Get-VMNetworkAdapterVlan {
    # .SYNOPSIS
    # Gets the VLAN mode and the VLAN IDs of network adapters.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [ValidateNotNull()] [psobject[]] $VMName,
        [string[]] $VMNetworkAdapterName, [switch] $ManagementOS, [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential)
    process {
        if ($ManagementOS -and $VMName) {
            $refusal = New-Refusal InvalidParameter InvalidArgument 'Give a VM or -ManagementOS, not both.'
            return Write-Refusal $PSCmdlet $refusal
        }
        $selectAdapters = { param([object] $node) Select-ManagementAdapter $node $VMNetworkAdapterName }
        $ofHost = $ManagementOS ? (Invoke-OnComputer $PSCmdlet $selectAdapters) :
            @($VMName).Where({ Test-ManagementAdapter $_ })
        foreach ($adapter in $ofHost) { New-VlanReport $adapter }
        if ($ManagementOS -or $ofHost) { return }
        Invoke-OnPart $PSCmdlet VMNetworkAdapter -Among VMNetworkAdapterName {
            param([object] $adapter)
            New-VlanReport $adapter
        }
    }
}

function Set-VMNetworkAdapterVlan {
    # .SYNOPSIS
    # Stores the VLAN mode and the VLAN IDs of a network adapter. A node's own adapter cannot be a trunk.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Position = 0, ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName,
        [switch] $ManagementOS,
        [string[]] $VMNetworkAdapterName, [Parameter(Mandatory, ParameterSetName = 'Untagged')] [switch] $Untagged,
        [Parameter(ParameterSetName = 'Access')] [switch] $Access,
        [Parameter(Mandatory, ParameterSetName = 'Access')] [Alias('AccessVlanId')] [ValidateRange(1, 4094)]
        [int] $VlanId,
        [Parameter(ParameterSetName = 'Trunk')] [switch] $Trunk,
        [Parameter(Mandatory, ParameterSetName = 'Trunk')] [int] $NativeVlanId,
        [Parameter(Mandatory, ParameterSetName = 'Trunk')] [ValidatePattern('^\d+([-,] ?\d+)*$')]
        [string] $AllowedVlanIdList,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
    process {
        if (Test-ManagementCall $PSCmdlet) {
            return Edit-ManagementAdapter $PSCmdlet Untagged, Access, VlanId {
                if ($AllowedVlanIdList) {
                    throw (New-Lack feature 'a trunk to the node' "A node's own adapter cannot be a trunk.")
                }
                @{ VlanId = $VlanId }
            }
        }
        Invoke-OnPart $PSCmdlet VMNetworkAdapter -Among VMNetworkAdapterName {
            param([object] $adapter)
            $ofTrunk = Get-PassiveField $adapter VMNetworkAdapter @{
                NativeVlanId = $NativeVlanId; AllowedVlanIdList = $AllowedVlanIdList
            }
            Set-Adapter $PSCmdlet $adapter (@{ vlan = $VlanId } + $ofTrunk)
        }
    }
}
