# The network adapters and the addresses of a node.

$NetworkSpace = 'root/standardcimv2'

# No adapter is hidden.
function Get-NetAdapter {
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)] [Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name, [Alias('ifDesc')] [string[]] $InterfaceDescription,
        [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [switch] $Physical, [switch] $IncludeHidden, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        $adapters = foreach ($adapter in Get-ShownInstance $args[0] $NetworkSpace MSFT_NetAdapter) {
            if ($Physical -and $adapter.Virtual) { continue }
            $adapter | Add-Member -PassThru -NotePropertyMembers ([ordered] @{
                    InterfaceAlias = $adapter.Name; ifAlias = $adapter.Name; ifIndex = $adapter.InterfaceIndex; ifDesc = $adapter.InterfaceDescription
                    Status = $adapter.InterfaceOperationalStatus -eq 'Up' ? 'Up' : 'Disconnected'
                    MacAddress = $adapter.PermanentAddress -replace '..(?!$)', '$0-'; LinkSpeed = "$($adapter.Speed / 1e9) Gbps"
                })
        }
        Select-Matching $PSCmdlet @($adapters) @{ Name = 'Name'; InterfaceDescription = 'InterfaceDescription'; InterfaceIndex = 'InterfaceIndex' }
    }
}

function Get-NetIPAddress {
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)] [string[]] $IPAddress, [Alias('ifAlias')] [string[]] $InterfaceAlias,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('ifIndex')] [uint32[]] $InterfaceIndex,
        [ValidateSet('IPv4', 'IPv6')] [string[]] $AddressFamily, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            Select-Matching $PSCmdlet @(Get-ShownInstance $args[0] $NetworkSpace MSFT_NetIPAddress) @{
                IPAddress = 'IPAddress'; InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex'; AddressFamily = 'AddressFamily'
            }
        }
    }
}

# A node has no gateway and no DNS server.
function Get-NetIPConfiguration {
    [CmdletBinding()]
    param([Alias('ifAlias')] [string[]] $InterfaceAlias, [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [switch] $All, [switch] $Detailed,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $configurations = foreach ($adapter in Get-NetAdapter -ComputerName $node) {
            [pscustomobject] @{
                ComputerName = $node.Name; InterfaceAlias = $adapter.Name; InterfaceIndex = $adapter.ifIndex; InterfaceDescription = $adapter.ifDesc
                NetAdapter = $adapter; IPv4Address = Get-NetIPAddress -InterfaceIndex $adapter.ifIndex -ComputerName $node
                IPv4DefaultGateway = $null; DNSServer = $null
            }
        }
        Select-Matching $PSCmdlet @($configurations) @{ InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex' }
    }
}

# The only route of an adapter leads to its own subnet.
function Get-NetRoute {
    [CmdletBinding()]
    param([string[]] $DestinationPrefix, [Alias('ifAlias')] [string[]] $InterfaceAlias, [Alias('ifIndex')] [uint32[]] $InterfaceIndex, [string[]] $NextHop,
        [ValidateSet('IPv4', 'IPv6')] [string[]] $AddressFamily, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        $routes = foreach ($address in Get-ShownInstance $args[0] $NetworkSpace MSFT_NetIPAddress) {
            [pscustomobject] @{
                DestinationPrefix = "$($address.IPAddress -replace '\d+$', '0')/$($address.PrefixLength)"; NextHop = '0.0.0.0'
                InterfaceAlias = $address.InterfaceAlias; InterfaceIndex = $address.InterfaceIndex; AddressFamily = $address.AddressFamily
            }
        }
        $filters = @{}
        foreach ($name in 'DestinationPrefix', 'NextHop', 'InterfaceAlias', 'InterfaceIndex', 'AddressFamily') { $filters[$name] = $name }
        Select-Matching $PSCmdlet @($routes) $filters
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
                    }
                }
                Select-Matching $PSCmdlet @($clients) @{ InterfaceAlias = 'InterfaceAlias'; InterfaceIndex = 'InterfaceIndex' }
            }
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
