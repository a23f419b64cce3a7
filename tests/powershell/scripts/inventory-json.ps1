# For a program: states are numbers, one result is no list, none is nothing.
$node = Get-ClusterNode node-2 | ConvertTo-Json | ConvertFrom-Json
$node | Select-Object Id, State, DrainStatus, @{ n = 'Of'; e = { $_.Cluster.Name } } | ConvertTo-Json -Compress
foreach ($name in (Get-ClusterNode).Name) {
    Get-VM -ComputerName $name | Select-Object Name, State | ConvertTo-Json -Compress
}

<# prints
{"Id":"2","State":0,"DrainStatus":0,"Of":"lab"}
[{"Name":"db","State":2},{"Name":"web","State":2}]
{"Name":"old","State":3}
#>
