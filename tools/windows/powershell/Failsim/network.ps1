# The network adapters and the addresses of a node.

$NetworkSpace = 'root/standardcimv2'

# No adapter is hidden.
function Get-NetAdapter {
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)] [Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifDesc')] [string[]] $InterfaceDescription,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [switch] $Physical,
        [switch] $IncludeHidden,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            $adapters = foreach ($adapter in Get-ShownInstance $args[0] $NetworkSpace MSFT_NetAdapter) {
                if ($Physical -and $adapter.Virtual) { continue }
                $adapter | Add-Member -PassThru -NotePropertyMembers ([ordered] @{
                        InterfaceAlias = $adapter.Name; ifAlias = $adapter.Name; ifIndex = $adapter.InterfaceIndex; ifDesc = $adapter.InterfaceDescription
                        Status = $adapter.InterfaceAdminStatus -eq 'Down' ? 'Disabled' : $adapter.InterfaceOperationalStatus -eq 'Up' ? 'Up' : 'Disconnected'
                        MacAddress = $adapter.PermanentAddress -replace '..(?!$)', '$0-'; LinkSpeed = "$($adapter.Speed / 1e9) Gbps"
                        AdminStatus = $adapter.InterfaceAdminStatus; MediaType = '802.3'; PhysicalMediaType = $adapter.Virtual ? 'Unspecified' : '802.3'
                        LinkLayerAddress = $adapter.PermanentAddress -replace '..(?!$)', '$0-'; DriverVersion = $adapter.DriverVersionString
                        DriverFileName = $adapter.DriverName.Split('\')[-1]; DriverInformation = "Driver Date $($adapter.DriverDate) Version $($adapter.DriverVersionString)"
                        MediaConnectionState = $adapter.InterfaceOperationalStatus -eq 'Up' ? 'Connected' : 'Disconnected'
                    })
            }
            Select-Matching $PSCmdlet @($adapters) @{ Name = 'Name'; InterfaceDescription = 'InterfaceDescription'; InterfaceIndex = 'InterfaceIndex' }
        }
    }
}

function Get-NetIPAddress {
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)] [string[]] $IPAddress, [Alias('ifAlias')] [string[]] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex,
        [ValidateSet('IPv4', 'IPv6')] [string[]] $AddressFamily, [string[]] $AddressState, [string[]] $PrefixOrigin, [bool[]] $SkipAsSource,
        [byte[]] $PrefixLength, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            $addresses = Get-ShownInstance $args[0] $NetworkSpace MSFT_NetIPAddress |
                Add-Member AliasProperty IPv4Address IPAddress -PassThru | Add-Member AliasProperty ifIndex InterfaceIndex -PassThru
            Select-Matching $PSCmdlet @($addresses) @{
                IPAddress = 'IPAddress'; InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'; AddressFamily = 'AddressFamily'
                AddressState = 'AddressState'; PrefixOrigin = 'PrefixOrigin'; SkipAsSource = 'SkipAsSource'; PrefixLength = 'PrefixLength'
            }
        }
    }
}

function Get-NetAdapterBinding {
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0, ValueFromPipelineByPropertyName)] [Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name, [string[]] $ComponentID,
        [string[]] $DisplayName, [switch] $AllBindings, [switch] $IncludeHidden, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            Select-Matching $PSCmdlet @(Get-ShownInstance $args[0] $NetworkSpace MSFT_NetAdapterBindingSettingData) @{
                Name = 'Name'; ComponentID = 'ComponentID'; DisplayName = 'DisplayName'
            }
        }
    }
}

function Get-NetIPConfiguration {
    [CmdletBinding()]
    param([Alias('ifAlias')] [string[]] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [switch] $All, [switch] $Detailed,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $addresses, $routes, $clients = @(Get-NetIPAddress -ComputerName $node), @(Get-NetRoute -ComputerName $node), @(Get-DnsClient -ComputerName $node)
            $configurations = foreach ($adapter in Get-NetAdapter -ComputerName $node) {
                $isOfAdapter = { $_.InterfaceIndex -eq $adapter.ifIndex }
                [pscustomobject] @{
                    ComputerName = $node.Name; InterfaceAlias = $adapter.Name; InterfaceIndex = $adapter.ifIndex; InterfaceDescription = $adapter.ifDesc
                    NetAdapter = $adapter; IPv4Address = $addresses | Where-Object $isOfAdapter
                    IPv4DefaultGateway = $routes.Where($isOfAdapter) | Where-Object DestinationPrefix -EQ 0.0.0.0/0
                    DNSServer = $clients.Where($isOfAdapter) | Where-Object ServerAddresses
                }
            }
            Select-Matching $PSCmdlet @($configurations) @{ InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex' }
        }
    }
}

# The routes of an adapter lead to its own subnets, and to its gateway.
function Get-NetRoute {
    [CmdletBinding()]
    param([string[]] $DestinationPrefix, [Alias('ifAlias')] [string[]] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [string[]] $NextHop,
        [ValidateSet('IPv4', 'IPv6')] [string[]] $AddressFamily, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $gateways = @{}
            foreach ($one in Invoke-Wql $node root/cimv2 'SELECT * FROM Win32_NetworkAdapterConfiguration') { $gateways[$one.Index] = $one.DefaultIPGateway }
            $routes = foreach ($address in Get-ShownInstance $node $NetworkSpace MSFT_NetIPAddress) {
                $mask = ConvertTo-SubnetMask $address.PrefixLength
                $ways = [ordered] @{ "$([ipaddress] (([ipaddress] $address.IPAddress).Address -band $mask.Address))/$($address.PrefixLength)" = '0.0.0.0' }
                foreach ($gateway in $gateways[$address.InterfaceIndex]) { $ways['0.0.0.0/0'] = $gateway }
                $gateways.Remove($address.InterfaceIndex)
                foreach ($way in $ways.GetEnumerator()) {
                    [pscustomobject] @{
                        DestinationPrefix = $way.Key; NextHop = $way.Value
                        InterfaceAlias = $address.InterfaceAlias; InterfaceIndex = $address.InterfaceIndex; AddressFamily = $address.AddressFamily
                        ifIndex = $address.InterfaceIndex; RouteMetric = 256; PSComputerName = $node.Name
                    }
                }
            }
            $filters = @{}
            foreach ($name in 'DestinationPrefix', 'NextHop', 'InterfaceAlias', 'InterfaceIndex', 'AddressFamily') { $filters[$name] = $name }
            Select-Matching $PSCmdlet @($routes) $filters
        }
    }
}

foreach ($command in 'Get-DnsClient', 'Get-DnsClientServerAddress') {
    Add-Command $command {
        [CmdletBinding()]
        param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $InterfaceAlias, [uint32[]] $InterfaceIndex, [ValidateSet('IPv4')] [string] $AddressFamily,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            Invoke-OnComputer $PSCmdlet {
                $names = @{}
                foreach ($adapter in Invoke-Wql $args[0] root/cimv2 'SELECT * FROM Win32_NetworkAdapter') { $names[$adapter.Index] = $adapter.NetConnectionID }
                $clients = foreach ($one in Invoke-Wql $args[0] root/cimv2 'SELECT * FROM Win32_NetworkAdapterConfiguration') {
                    [pscustomobject] @{
                        InterfaceAlias = $names[$one.Index]; InterfaceIndex = $one.Index; AddressFamily = 'IPv4'
                        ConnectionSpecificSuffix = $one.DNSDomain; ServerAddresses = $one.DNSServerSearchOrder
                        RegisterThisConnectionsAddress = $one.FullDNSRegistrationEnabled; PSComputerName = $one.PSComputerName
                    }
                }
                Select-Matching $PSCmdlet @($clients) @{ InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex' }
            }
        }
    }
}

function Get-NetIPInterface {
    [CmdletBinding()]
    param([Alias('ifAlias')] [string[]] $InterfaceAlias, [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex,
        [ValidateSet('IPv4', 'IPv6')] [string[]] $AddressFamily, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            $usesDhcp = @{}
            foreach ($one in Invoke-Wql $args[0] root/cimv2 'SELECT * FROM Win32_NetworkAdapterConfiguration') { $usesDhcp[$one.Index] = $one.DHCPEnabled }
            $interfaces = foreach ($adapter in Get-NetAdapter -ComputerName $args[0]) {
                $settings = Get-AdapterSetting $args[0] $adapter.DeviceID
                [pscustomobject] @{
                    InterfaceAlias = $adapter.Name; InterfaceIndex = $adapter.ifIndex; ifIndex = $adapter.ifIndex; AddressFamily = 'IPv4'
                    Dhcp = [Failsim.InterfaceSetting] [int] $usesDhcp[$adapter.ifIndex]; ConnectionState = $adapter.Status -eq 'Up' ? 'Connected' : 'Disconnected'
                    Forwarding = [Failsim.InterfaceSetting] ($settings['Forwarding'] ?? 0); InterfaceMetric = [uint32] ($settings['InterfaceMetric'] ?? 15)
                    NlMtu = [uint32] ($settings['NlMtu'] ?? 1500); PSComputerName = $adapter.PSComputerName
                }
            }
            Select-Matching $PSCmdlet @($interfaces) @{ InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'; AddressFamily = 'AddressFamily' }
        }
    }
}

function Resolve-DnsName {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [string] $Name, [ValidateSet('A', 'A_AAAA')] [string] $Type, [switch] $DnsOnly)
    process {
        Invoke-Step $PSCmdlet {
            $found = Find-Host $Name
            if (-not $found) { throw (New-Refusal DNS_ERROR_RCODE_NAME_ERROR ResourceUnavailable "$Name : DNS name does not exist") }
            [pscustomobject] @{ Name = "$($found.Name).$($Constants.Domain)"; Type = 'A'; TTL = 1200; Section = 'Answer'; IPAddress = $found.Address; IP4Address = $found.Address }
        } $Name
    }
}
