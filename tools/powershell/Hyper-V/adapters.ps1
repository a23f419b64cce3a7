# Network adapters. They are read as other parts are (settings.ps1).

$MostAdapters = 64

function Set-Adapter([object] $Adapter, [hashtable] $Changes) {
    $slot, $Changes = (Get-Origin $Adapter).Entry.Slot, $Changes.Clone()
    $entries = @((Get-VmSetting $Adapter).Adapters).ForEach({ @{} + $_ })
    $found = $entries.Where({ $_.Slot -eq $slot })
    if (-not $found) { throw (New-MissingRefusal VMNetworkAdapter $Adapter.Name) }
    if ($slot -eq 0 -and $Changes.ContainsKey('Switch')) {
        Set-Setting $Adapter VirtualSwitch $Changes.Switch 'vm/{0}'
        $Changes.Remove('Switch')
    }
    foreach ($key in $Changes.Keys) { $found[0][$key] = $Changes[$key] }
    if ($Changes.Count) { Set-Hardware $Adapter @{ Adapters = @($entries) } }
}

function Find-SwitchFor([object] $Object, [string] $Name) {
    (Find-Switch (Get-Related (Get-Related $Object VirtualMachine) ClusterNode) $Name).Name
}

function ConvertTo-MacAddress([string] $Text) {
    $digits = $Text.ToUpperInvariant() -replace '[-:]'
    if ($digits -notmatch '^[0-9A-F]{12}\z') { throw (New-Refusal InvalidParameter InvalidArgument "'$Text' is no MAC address.") }
    $digits
}

function Add-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [string] $SwitchName,
        [Alias('VMNetworkAdapterName')] [ValidateNotNullOrEmpty()] [string] $Name = 'Network Adapter', [string] $StaticMacAddress,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            $entries = @((Get-VmSetting $machine).Adapters)
            $free = (0..($MostAdapters - 1)).Where({ $_ -notin $entries.ForEach({ $_.Slot }) }, 'First')
            if (-not $free.Count) { throw (New-Refusal InvalidOperation LimitsExceeded "'$machine' has $MostAdapters adapters.") }
            $entry = @{ Slot = $free[0]; Name = $Name; Mac = $StaticMacAddress ? (ConvertTo-MacAddress $StaticMacAddress) : $null }
            $switch = if ($SwitchName) { Find-SwitchFor $machine $SwitchName }
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            Set-Hardware $machine @{ Adapters = $entries + $entry }
            $adapter = @(Get-Part $machine VMNetworkAdapter)[-1]
            if ($switch) { Set-Adapter $adapter @{ Switch = $switch } }
            if ($Passthru) { $adapter }
        }
    }
}

function Remove-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter {
            param([object] $adapter)
            if (-not (Confirm-Change $PSCmdlet $adapter)) { return }
            Set-Adapter $adapter @{ Switch = '' }
            $slot = (Get-Origin $adapter).Entry.Slot
            Set-Hardware $adapter @{ Adapters = @(@((Get-VmSetting $adapter).Adapters).Where({ $_.Slot -ne $slot })) }
        }
    }
}

function Set-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [psobject[]] $VMName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [string] $StaticMacAddress, [switch] $DynamicMacAddress,
        [Microsoft.HyperV.PowerShell.OnOffState] $MacAddressSpoofing, [Microsoft.HyperV.PowerShell.OnOffState] $DhcpGuard,
        [Microsoft.HyperV.PowerShell.OnOffState] $RouterGuard, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter {
            $changes = Get-Given $PSCmdlet MacAddressSpoofing, DhcpGuard, RouterGuard
            if ($StaticMacAddress -or $DynamicMacAddress) {
                $changes.Mac = $StaticMacAddress ? (ConvertTo-MacAddress $StaticMacAddress) : $null
                Assert-Off (Get-Related $args[0] VirtualMachine) 'a MAC address changes'
            }
            if (Confirm-Change $PSCmdlet $args[0]) { Set-Adapter $args[0] $changes }
        }
    }
}

function Connect-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMNetworkAdapter')] [psobject[]] $VMName,
        [Parameter(Mandatory)] [Alias('VMSwitch')] [string] $SwitchName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter {
            $switch = Find-SwitchFor $args[0] $SwitchName
            if (Confirm-Change $PSCmdlet $args[0]) { Set-Adapter $args[0] @{ Switch = $switch } }
        }
    }
}

function Disconnect-VMNetworkAdapter {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMNetworkAdapter')] [psobject[]] $VMName,
        [Alias('VMNetworkAdapterName')] [string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter { if (Confirm-Change $PSCmdlet $args[0]) { Set-Adapter $args[0] @{ Switch = '' } } }
    }
}

function Get-VMNetworkAdapterVlan {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('VM', 'VMNetworkAdapter')] [ValidateNotNull()] [psobject[]] $VMName,
        [string[]] $VMNetworkAdapterName, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMNetworkAdapter -Among VMNetworkAdapterName {
            param([object] $adapter)
            $slot = (Get-Origin $adapter).Entry.Slot
            $id = [int] $(foreach ($entry in (Get-VmSetting $adapter).Adapters) { if ($entry.Slot -eq $slot) { $entry['Vlan'] } })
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
        Invoke-OnPart $PSCmdlet VMNetworkAdapter -Among VMNetworkAdapterName {
            if (Confirm-Change $PSCmdlet $args[0]) { Set-Adapter $args[0] @{ Vlan = $VlanId } }
        }
    }
}
