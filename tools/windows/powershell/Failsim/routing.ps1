# The default gateway, the IP settings and the network category of a node's adapters. They are stored, and route nothing.

function Set-DefaultGateway([Management.Automation.PSCmdlet] $Cmdlet, [string] $Prefix, [scriptblock] $Gateway) {
    Invoke-OnAdapter $Cmdlet {
        if ($Prefix -ne '0.0.0.0/0') { throw (New-Lack feature 'static routes' 'Only the route 0.0.0.0/0 can be changed.') }
        Set-AdapterSetting $args[0] $args[1].DeviceID @{ Gateway = $Gateway }
        $args[1]
    }
}

function New-NetRoute {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0)] [string] $DestinationPrefix, [Parameter(Mandatory)] [ipaddress] $NextHop, [ValidateSet('IPv4')] [string] $AddressFamily,
        [Parameter(Mandatory, ParameterSetName = 'Alias')] [Alias('ifAlias')] [string] $InterfaceAlias,
        [Parameter(Mandatory, ParameterSetName = 'Index')] [Alias('ifIndex')] [uint32] $InterfaceIndex, [Alias('CimSession')] [psobject[]] $ComputerName)
    foreach ($adapter in Set-DefaultGateway $PSCmdlet $DestinationPrefix { $NextHop }) {
        Get-NetRoute $DestinationPrefix -InterfaceIndex $adapter.ifIndex -ComputerName $adapter.PSComputerName
    }
}

function Remove-NetRoute {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipelineByPropertyName)] [string] $DestinationPrefix = '0.0.0.0/0', [string] $NextHop = '*', [ValidateSet('IPv4')] [string] $AddressFamily,
        [Alias('ifAlias')] [string[]] $InterfaceAlias, [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process { $null = Set-DefaultGateway $PSCmdlet $DestinationPrefix { if ($args[0] -and $args[0] -notlike $NextHop) { $args[0] } } }
}

# There is no DHCP server, so DHCP cannot be enabled.
function Set-NetIPInterface {
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('ifAlias')] [string[]] $InterfaceAlias, [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [ValidateSet('IPv4')] [string] $AddressFamily, [ValidateSet('Disabled')] [string] $Dhcp, [ValidateSet('Enabled', 'Disabled')] [string] $Forwarding,
        [uint32] $InterfaceMetric, [uint32] $NlMtuBytes, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $changes = Get-GivenProperty $PSCmdlet @{ Forwarding = 'Forwarding'; InterfaceMetric = 'InterfaceMetric'; NlMtuBytes = 'NlMtu' }
        Invoke-OnAdapter $PSCmdlet { Set-AdapterSetting $args[0] $args[1].DeviceID $changes }
    }
}

function Get-NetConnectionProfile {
    [CmdletBinding()]
    param([string[]] $InterfaceAlias, [Parameter(ValueFromPipelineByPropertyName)] [uint32[]] $InterfaceIndex, [string[]] $NetworkCategory,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            $profiles = foreach ($adapter in Get-NetAdapter -ComputerName $args[0]) {
                [pscustomobject] @{
                    Name = $adapter.Virtual ? 'Unidentified network' : $Constants.Domain; InterfaceAlias = $adapter.Name; InterfaceIndex = $adapter.ifIndex
                    NetworkCategory = (Get-AdapterSetting $args[0] $adapter.DeviceID)['Category'] ?? ($adapter.Virtual ? 'Public' : 'DomainAuthenticated')
                    IPv4Connectivity = $adapter.Status -eq 'Up' ? 'LocalNetwork' : 'Disconnected'; PSComputerName = $adapter.PSComputerName
                }
            }
            Select-Matching $PSCmdlet @($profiles) @{ InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'; NetworkCategory = 'NetworkCategory' }
        }
    }
}

function Set-NetConnectionProfile {
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $InterfaceAlias, [uint32[]] $InterfaceIndex, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [Parameter(Mandatory)] [ValidateSet('Public', 'Private')] [string] $NetworkCategory, [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnAdapter $PSCmdlet { Set-AdapterSetting $args[0] $args[1].DeviceID @{ Category = $NetworkCategory } } }
}
