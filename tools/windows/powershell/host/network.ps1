# Replaces the classes of .NET that would describe the network of the sandbox by ones that describe the node.
param([Collections.IDictionary] $TypeNames)

[NoRunspaceAffinity()]
class JobIPProperties {
    [string] $HostName = $env:COMPUTERNAME
    [string] $DomainName = (Get-HostFact Win32_ComputerSystem).Domain
    static [JobIPProperties] GetIPGlobalProperties() { return [JobIPProperties]::new() }
}

[NoRunspaceAffinity()]
class JobInterfaceProperties {
    [string] $DnsSuffix
    [object[]] $UnicastAddresses
    [object[]] $GatewayAddresses = @()
    hidden [int] $Index
    [object] GetIPv4Properties() { return [pscustomobject] @{ Index = $this.Index } }
    [object] GetIPv6Properties() { return $null }
}

[NoRunspaceAffinity()]
class JobInterface {
    [string] $Name
    [string] $Description
    [long] $Speed
    [Net.NetworkInformation.OperationalStatus] $OperationalStatus
    [Net.NetworkInformation.NetworkInterfaceType] $NetworkInterfaceType = 'Ethernet'
    hidden [psobject] $Adapter

    [object] GetPhysicalAddress() { return [Net.NetworkInformation.PhysicalAddress]::Parse($this.Adapter.MacAddress) }
    [JobInterfaceProperties] GetIPProperties() {
        $addresses = Failsim\Get-NetIPAddress -InterfaceIndex $this.Adapter.ifIndex |
            Select-Object @{ n = 'Address'; e = { [ipaddress] $_.IPAddress } }, PrefixLength
        return @{
            DnsSuffix = [JobIPProperties]::new().DomainName; UnicastAddresses = $addresses
            Index = $this.Adapter.ifIndex
        }
    }
    static [JobInterface[]] GetAllNetworkInterfaces() {
        return @(foreach ($one in Failsim\Get-NetAdapter) {
                [JobInterface] @{
                    Name = $one.Name; Description = $one.InterfaceDescription; Speed = $one.Speed; Adapter = $one
                    OperationalStatus = $one.InterfaceOperationalStatus
                }
            })
    }
}

$TypeNames['System.Net.NetworkInformation.IPGlobalProperties'] = [JobIPProperties]
$TypeNames['System.Net.NetworkInformation.NetworkInterface'] = [JobInterface]
