# The network adapters of VMs.

# No virtual switch gives its node an adapter, so -ManagementOS finds none.
function Get-VMNetworkAdapter {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('VM')] [ValidateNotNull()] [psobject[]] $VMName, [Alias('VMNetworkAdapterName')] [string[]] $Name,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $ManagementOS, [switch] $All)
    process {
        if (-not $ManagementOS) { return Invoke-OnPart $PSCmdlet VMNetworkAdapter }
        Invoke-OnComputer $PSCmdlet { foreach ($one in $Name) { Select-Named @() $one (New-MissingRefusal VMNetworkAdapter $one) } }
    }
}

function Set-Adapter([Management.Automation.PSCmdlet] $Cmdlet, [object] $Adapter, [hashtable] $Body, [string] $Verb = 'set-adapter') {
    if (Confirm-Change $Cmdlet $Adapter) { Invoke-Hardware $Adapter $Verb ($Body + @{ slot = (Get-Origin $Adapter).Entry.slot }) }
}

function Add-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [string] $SwitchName,
        [Alias('VMNetworkAdapterName')] [ValidateNotNullOrEmpty()] [string] $Name, [string] $StaticMacAddress,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            Invoke-Hardware $machine add-adapter (Get-Body $PSCmdlet @{ Name = 'name'; SwitchName = 'switch'; StaticMacAddress = 'mac' })
            if ($Passthru) { @(Get-Part $machine VMNetworkAdapter)[-1] }
        }
    }
}

function Remove-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnPart $PSCmdlet VMNetworkAdapter { Set-Adapter $PSCmdlet $args[0] @{} remove-adapter } }
}

function Set-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [string] $StaticMacAddress, [switch] $DynamicMacAddress,
        [Microsoft.HyperV.PowerShell.OnOffState] $MacAddressSpoofing, [Microsoft.HyperV.PowerShell.OnOffState] $DhcpGuard,
        [Microsoft.HyperV.PowerShell.OnOffState] $RouterGuard, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $changes = Get-Body $PSCmdlet @{ MacAddressSpoofing = 'mac_spoofing'; DhcpGuard = 'dhcp_guard'; RouterGuard = 'router_guard' }
        if ($StaticMacAddress -or $DynamicMacAddress) { $changes.mac = $StaticMacAddress }
        Invoke-OnPart $PSCmdlet VMNetworkAdapter { Set-Adapter $PSCmdlet $args[0] $changes }
    }
}

function Connect-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMNetworkAdapter')] [psobject[]] $VMName,
        [Parameter(Mandatory)] [Alias('VMSwitch')] [string] $SwitchName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnPart $PSCmdlet VMNetworkAdapter { Set-Adapter $PSCmdlet $args[0] @{ switch = $SwitchName } } }
}

function Disconnect-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMNetworkAdapter')] [psobject[]] $VMName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnPart $PSCmdlet VMNetworkAdapter { Set-Adapter $PSCmdlet $args[0] @{ switch = '' } } }
}

function Get-VMNetworkAdapterVlan {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [ValidateNotNull()] [psobject[]] $VMName,
        [string[]] $VMNetworkAdapterName, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter -Among VMNetworkAdapterName {
            param([object] $adapter)
            $id = [int] (Get-AdapterEntry $adapter).vlan
            [pscustomobject] @{
                ParentAdapter = $adapter
                OperationMode = [Microsoft.HyperV.PowerShell.VMNetworkAdapterVlanMode] ($id ? 'Access' : 'Untagged')
                AccessVlanId  = $id
            }
        }
    }
}

function Set-VMNetworkAdapterVlan {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0, ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName,
        [string[]] $VMNetworkAdapterName, [Parameter(Mandatory, ParameterSetName = 'Untagged')] [switch] $Untagged,
        [Parameter(ParameterSetName = 'Access')] [switch] $Access,
        [Parameter(Mandatory, ParameterSetName = 'Access')] [ValidateRange(1, 4094)] [int] $VlanId,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter -Among VMNetworkAdapterName { Set-Adapter $PSCmdlet $args[0] @{ vlan = $VlanId } }
    }
}
