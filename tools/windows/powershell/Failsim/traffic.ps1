# The traffic counters of a node's adapters. The only traffic that the cluster measures is that of live migrations.

# Returns the node's address on the network that live migration prefers.
function Get-MigrationAddress([object] $Node) {
    $connection = (Get-Origin $Node).Connection
    $interfaces = @(Get-Related $Node ClusterNetworkInterface | Sort-Object { $_.Network.Metric })
    $named = {
        param([string] $property)
        foreach ($name in (Get-PropertyValue $connection cluster $property)) {
            $interfaces.Where({ $name -in $_.Network.Name, $_.Network.Id })
        }
    }
    $excluded = @(& $named MigrationExcludeNetworks)
    (@(& $named MigrationNetworkOrder) + $interfaces).Where({ $_ -notin $excluded }, 'First').ForEach({ $_.Address })
}

function Get-NetAdapterStatistics {
    # .SYNOPSIS
    # Gets the bytes that a node has sent and received in the current and recent live migrations. They are counted on
    # the adapter of the preferred migration network.
    [CmdletBinding()]
    param([Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name, [Alias('ifDesc')] [string[]] $InterfaceDescription,
        [switch] $IncludeHidden, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        foreach ($adapter in Select-Adapter $PSCmdlet) {
            Invoke-Step $PSCmdlet {
                $node = Find-Computer $adapter.PSComputerName
                $addresses = Get-NetIPAddress -ComputerName $node | Where-Object InterfaceIndex -EQ $adapter.ifIndex
                $sent, $received = 0ul, 0ul
                if ($addresses | Where-Object IPAddress -In @(Get-MigrationAddress $node)) {
                    $query = @{ select = 'from,to,bytes_sent' }
                    foreach ($row in Invoke-Api (Get-Origin $node).Connection GET objects, migration -Query $query) {
                        if ($row.from -eq $node.Name) { $sent += [uint64] $row.bytes_sent }
                        if ($row.to -eq $node.Name) { $received += [uint64] $row.bytes_sent }
                    }
                }
                [pscustomobject] @{
                    Name = $adapter.Name; InterfaceAlias = $adapter.Name
                    InterfaceDescription = $adapter.InterfaceDescription; ReceivedBytes = $received
                    ReceivedUnicastBytes = $received; SentBytes = $sent; SentUnicastBytes = $sent
                    PSComputerName = $node.Name
                }
            } $adapter
        }
    }
}
