# The network adapters and the addresses of a node.

$NetworkSpace = 'root/standardcimv2'

function Get-NetAdapter {
    # .SYNOPSIS
    # Gets the physical and virtual network adapters of a node. No adapter is hidden.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)] [Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifDesc')] [string[]] $InterfaceDescription,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [switch] $Physical,
        [switch] $IncludeHidden,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $adapters = foreach ($adapter in Get-ShownInstance $node $NetworkSpace MSFT_NetAdapter) {
                if ($Physical -and $adapter.Virtual) { continue }
                $adapter | Add-Member -PassThru -NotePropertyMembers ([ordered] @{
                        InterfaceAlias = $adapter.Name; ifAlias = $adapter.Name; ifIndex = $adapter.InterfaceIndex
                        ifDesc = $adapter.InterfaceDescription
                        Status = $adapter.InterfaceAdminStatus -eq 'Down' ? 'Disabled' :
                            $adapter.InterfaceOperationalStatus -eq 'Up' ? 'Up' : 'Disconnected'
                        MacAddress = $adapter.PermanentAddress -replace '..(?!$)', '$0-'
                        LinkSpeed = "$($adapter.Speed / 1e9) Gbps"
                        AdminStatus = $adapter.InterfaceAdminStatus; MediaType = '802.3'
                        PhysicalMediaType = $adapter.Virtual ? 'Unspecified' : '802.3'
                        LinkLayerAddress = $adapter.PermanentAddress -replace '..(?!$)', '$0-'
                        DriverVersion = $adapter.DriverVersionString
                        DriverFileName = $adapter.DriverName.Split('\')[-1]
                        DriverInformation = "Driver Date $($adapter.DriverDate) Version $($adapter.DriverVersionString)"
                        MediaConnectionState =
                            $adapter.InterfaceOperationalStatus -eq 'Up' ? 'Connected' : 'Disconnected'
                    })
            }
            Select-Matching $PSCmdlet @($adapters) @{
                Name = 'Name'; InterfaceDescription = 'InterfaceDescription'; InterfaceIndex = 'InterfaceIndex'
            }
        }
    }
}

function Get-NetIPAddress {
    # .SYNOPSIS
    # Gets the IP addresses of a node. All addresses are IPv4.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)] [string[]] $IPAddress, [Alias('ifAlias')] [string[]] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex,
        [ValidateSet('IPv4', 'IPv6')] [string[]] $AddressFamily, [string[]] $AddressState, [string[]] $PrefixOrigin,
        [bool[]] $SkipAsSource, [byte[]] $PrefixLength, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $addresses = Get-ShownInstance $node $NetworkSpace MSFT_NetIPAddress |
                Add-Member AliasProperty IPv4Address IPAddress -PassThru |
                Add-Member AliasProperty ifIndex InterfaceIndex -PassThru
            Select-Matching $PSCmdlet @($addresses) @{
                IPAddress = 'IPAddress'; InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'
                AddressFamily = 'AddressFamily'; AddressState = 'AddressState'; PrefixOrigin = 'PrefixOrigin'
                SkipAsSource = 'SkipAsSource'; PrefixLength = 'PrefixLength'
            }
        }
    }
}

function Get-NetAdapterBinding {
    # .SYNOPSIS
    # Gets the protocols and services that are bound to a node's adapters.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0, ValueFromPipelineByPropertyName)] [Alias('ifAlias', 'InterfaceAlias')]
        [string[]] $Name,
        [string[]] $ComponentID, [string[]] $DisplayName, [switch] $AllBindings, [switch] $IncludeHidden,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            Select-Matching $PSCmdlet @(Get-ShownInstance $node $NetworkSpace MSFT_NetAdapterBindingSettingData) @{
                Name = 'Name'; ComponentID = 'ComponentID'; DisplayName = 'DisplayName'
            }
        }
    }
}

function Get-NetIPConfiguration {
    # .SYNOPSIS
    # Gets the addresses, the default gateway and the DNS servers of each adapter.
    [CmdletBinding()]
    param([Alias('ifAlias')] [string[]] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [switch] $All,
        [switch] $Detailed, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $addresses = @(Get-NetIPAddress -ComputerName $node)
            $routes = @(Get-NetRoute -ComputerName $node)
            $clients = @(Get-DnsClient -ComputerName $node)
            $configurations = foreach ($adapter in Get-NetAdapter -ComputerName $node) {
                $isOfAdapter = { $_.InterfaceIndex -eq $adapter.ifIndex }
                [pscustomobject] @{
                    ComputerName = $node.Name; InterfaceAlias = $adapter.Name; InterfaceIndex = $adapter.ifIndex
                    InterfaceDescription = $adapter.ifDesc; NetAdapter = $adapter
                    IPv4Address = $addresses | Where-Object $isOfAdapter
                    IPv4DefaultGateway = $routes.Where($isOfAdapter) | Where-Object DestinationPrefix -EQ 0.0.0.0/0
                    DNSServer = $clients.Where($isOfAdapter) | Where-Object ServerAddresses
                }
            }
            Select-Matching $PSCmdlet @($configurations) @{
                InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'
            }
        }
    }
}

function Get-NetRoute {
    # .SYNOPSIS
    # Gets the routes of a node. The routes of an adapter lead to its own subnets, and to its gateway.
    [CmdletBinding()]
    param([string[]] $DestinationPrefix, [Alias('ifAlias')] [string[]] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [string[]] $NextHop,
        [ValidateSet('IPv4', 'IPv6')] [string[]] $AddressFamily, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $gateways = @{}
            foreach ($one in Invoke-Wql $node root/cimv2 'SELECT * FROM Win32_NetworkAdapterConfiguration') {
                $gateways[$one.Index] = $one.DefaultIPGateway
            }
            $routes = foreach ($address in Get-ShownInstance $node $NetworkSpace MSFT_NetIPAddress) {
                $mask = ConvertTo-SubnetMask $address.PrefixLength
                $subnet = [ipaddress] (([ipaddress] $address.IPAddress).Address -band $mask.Address)
                $ways = [ordered] @{ "$subnet/$($address.PrefixLength)" = '0.0.0.0' }
                foreach ($gateway in $gateways[$address.InterfaceIndex]) { $ways['0.0.0.0/0'] = $gateway }
                $gateways.Remove($address.InterfaceIndex)
                foreach ($way in $ways.GetEnumerator()) {
                    [pscustomobject] @{
                        DestinationPrefix = $way.Key; NextHop = $way.Value; InterfaceAlias = $address.InterfaceAlias
                        InterfaceIndex = $address.InterfaceIndex; AddressFamily = $address.AddressFamily
                        ifIndex = $address.InterfaceIndex; RouteMetric = 256; PSComputerName = $node.Name
                    }
                }
            }
            $filters = @{}
            foreach ($name in 'DestinationPrefix', 'NextHop', 'InterfaceAlias', 'InterfaceIndex', 'AddressFamily') {
                $filters[$name] = $name
            }
            Select-Matching $PSCmdlet @($routes) $filters
        }
    }
}

foreach ($command in 'Get-DnsClient', 'Get-DnsClientServerAddress') {
    Add-Command $command {
        # .SYNOPSIS
        # Gets the DNS servers, the DNS suffix and the registration setting of each adapter.
        [CmdletBinding()]
        param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $InterfaceAlias, [uint32[]] $InterfaceIndex,
            [ValidateSet('IPv4')] [string] $AddressFamily, [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                $names = @{}
                foreach ($adapter in Invoke-Wql $node root/cimv2 'SELECT * FROM Win32_NetworkAdapter') {
                    $names[$adapter.Index] = $adapter.NetConnectionID
                }
                $query = 'SELECT * FROM Win32_NetworkAdapterConfiguration'
                $clients = foreach ($one in Invoke-Wql $node root/cimv2 $query) {
                    [pscustomobject] @{
                        InterfaceAlias = $names[$one.Index]; InterfaceIndex = $one.Index; AddressFamily = 'IPv4'
                        ConnectionSpecificSuffix = $one.DNSDomain; ServerAddresses = $one.DNSServerSearchOrder
                        RegisterThisConnectionsAddress = $one.FullDNSRegistrationEnabled
                        PSComputerName = $one.PSComputerName
                    }
                }
                Select-Matching $PSCmdlet @($clients) @{
                    InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'
                }
            }
        }
    }
}

function Get-NetIPInterface {
    # .SYNOPSIS
    # Gets the IPv4 settings of each adapter, such as its metric and MTU.
    [CmdletBinding()]
    param([Alias('ifAlias')] [string[]] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex,
        [ValidateSet('IPv4', 'IPv6')] [string[]] $AddressFamily, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $usesDhcp = @{}
            foreach ($one in Invoke-Wql $node root/cimv2 'SELECT * FROM Win32_NetworkAdapterConfiguration') {
                $usesDhcp[$one.Index] = $one.DHCPEnabled
            }
            $interfaces = foreach ($adapter in Get-NetAdapter -ComputerName $node) {
                $settings = Get-AdapterSetting $node $adapter.DeviceID
                [pscustomobject] @{
                    InterfaceAlias = $adapter.Name; InterfaceIndex = $adapter.ifIndex; ifIndex = $adapter.ifIndex
                    AddressFamily = 'IPv4'; Dhcp = [Failsim.InterfaceSetting] [int] $usesDhcp[$adapter.ifIndex]
                    ConnectionState = $adapter.Status -eq 'Up' ? 'Connected' : 'Disconnected'
                    Forwarding = [Failsim.InterfaceSetting] ($settings['Forwarding'] ?? 0)
                    InterfaceMetric = [uint32] ($settings['InterfaceMetric'] ?? 15)
                    NlMtu = [uint32] ($settings['NlMtu'] ?? 1500); PSComputerName = $adapter.PSComputerName
                }
            }
            Select-Matching $PSCmdlet @($interfaces) @{
                InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'; AddressFamily = 'AddressFamily'
            }
        }
    }
}

function Resolve-DnsName {
    # .SYNOPSIS
    # Gets the address of a node or of the cluster. No other name resolves, and no query is sent.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [string] $Name, [ValidateSet('A', 'A_AAAA')] [string] $Type,
        [switch] $DnsOnly)
    process {
        Invoke-Step $PSCmdlet {
            $found = Find-Host $Name
            if (-not $found) {
                throw (New-Refusal DNS_ERROR_RCODE_NAME_ERROR ResourceUnavailable "$Name : DNS name does not exist")
            }
            [pscustomobject] @{
                Name = "$($found.Name).$($Constants.Domain)"; Type = 'A'; TTL = 1200; Section = 'Answer'
                IPAddress = $found.Address; IP4Address = $found.Address
            }
        } $Name
    }
}
