# The default gateway, the IP settings and the network category of a node's adapters. They are stored, and route
# nothing.

function Set-DefaultGateway([Management.Automation.PSCmdlet] $Cmdlet, [string] $Prefix, [scriptblock] $Gateway) {
    Invoke-OnAdapter $Cmdlet {
        param([object] $node, [psobject] $adapter)
        if ($Prefix -ne '0.0.0.0/0') {
            throw (New-Lack feature 'static routes' 'Only the route 0.0.0.0/0 can be changed.')
        }
        Set-AdapterSetting $node $adapter.DeviceID @{ Gateway = $Gateway }
        $adapter
    }
}

function New-NetRoute {
    # .SYNOPSIS
    # Sets the default gateway of an adapter, which is stored but routes nothing. Only the route 0.0.0.0/0 can be
    # created.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0)] [string] $DestinationPrefix, [Parameter(Mandatory)] [ipaddress] $NextHop,
        [ValidateSet('IPv4')] [string] $AddressFamily,
        [Parameter(Mandatory, ParameterSetName = 'Alias')] [Alias('ifAlias')] [string] $InterfaceAlias,
        [Parameter(Mandatory, ParameterSetName = 'Index')] [Alias('ifIndex')] [uint32] $InterfaceIndex,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    foreach ($adapter in Set-DefaultGateway $PSCmdlet $DestinationPrefix { "$NextHop" }) {
        Get-NetRoute $DestinationPrefix -InterfaceIndex $adapter.ifIndex -ComputerName $adapter.PSComputerName
    }
}

function Remove-NetRoute {
    # .SYNOPSIS
    # Removes the default gateway of an adapter. No other route can be removed.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipelineByPropertyName)] [string] $DestinationPrefix = '0.0.0.0/0',
        [string] $NextHop = '*', [ValidateSet('IPv4')] [string] $AddressFamily,
        [Alias('ifAlias')] [string[]] $InterfaceAlias, [Alias('ifIndex')] [uint32[]] $InterfaceIndex,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $null = Set-DefaultGateway $PSCmdlet $DestinationPrefix {
            param([object] $currentGateway)
            if ($currentGateway -and $currentGateway -notlike $NextHop) { $currentGateway }
        }
    }
}

function Set-NetIPInterface {
    # .SYNOPSIS
    # Stores the forwarding setting, metric and MTU of an adapter. There is no DHCP server, so DHCP cannot be enabled.
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('ifAlias')] [string[]] $InterfaceAlias, [Alias('ifIndex')] [uint32[]] $InterfaceIndex,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [ValidateSet('IPv4')] [string] $AddressFamily,
        [ValidateSet('Disabled')] [string] $Dhcp, [ValidateSet('Enabled', 'Disabled')] [string] $Forwarding,
        [uint32] $InterfaceMetric, [uint32] $NlMtuBytes, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $changes = Get-GivenProperty $PSCmdlet @{
            Forwarding = 'Forwarding'; InterfaceMetric = 'InterfaceMetric'; NlMtuBytes = 'NlMtu'
        }
        Invoke-OnAdapter $PSCmdlet {
            param([object] $node, [psobject] $adapter)
            Set-AdapterSetting $node $adapter.DeviceID $changes
        }
    }
}

function Get-NetConnectionProfile {
    # .SYNOPSIS
    # Gets the network category and the connectivity of each adapter.
    [CmdletBinding()]
    param([string[]] $InterfaceAlias, [Parameter(ValueFromPipelineByPropertyName)] [uint32[]] $InterfaceIndex,
        [string[]] $NetworkCategory, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $profiles = foreach ($adapter in Get-NetAdapter -ComputerName $node) {
                [pscustomobject] @{
                    Name = $adapter.Virtual ? 'Unidentified network' : $Constants.Domain; InterfaceAlias = $adapter.Name
                    InterfaceIndex = $adapter.ifIndex
                    NetworkCategory = (Get-AdapterSetting $node $adapter.DeviceID)['Category'] ??
                        ($adapter.Virtual ? 'Public' : 'DomainAuthenticated')
                    IPv4Connectivity = $adapter.Status -eq 'Up' ? 'LocalNetwork' : 'Disconnected'
                    PSComputerName = $adapter.PSComputerName
                }
            }
            Select-Matching $PSCmdlet @($profiles) @{
                InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'
                NetworkCategory = 'NetworkCategory'
            }
        }
    }
}

function Set-NetConnectionProfile {
    # .SYNOPSIS
    # Sets the network category of an adapter. The category is stored, but has no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $InterfaceAlias, [uint32[]] $InterfaceIndex,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [Parameter(Mandatory)] [ValidateSet('Public', 'Private')] [string] $NetworkCategory,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnAdapter $PSCmdlet {
            param([object] $node, [psobject] $adapter)
            Set-AdapterSetting $node $adapter.DeviceID @{ Category = $NetworkCategory }
        }
    }
}
