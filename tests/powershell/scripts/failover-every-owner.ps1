# A role comes online on every node that may own it.
foreach ($node in (Get-ClusterOwnerNode -Resource site).OwnerNodes) {
    $move = @{ Name = 'shop'; Node = $node; Cluster = Get-Cluster }
    Move-ClusterGroup @move | ForEach-Object { "$($_.OwnerNode) $($_.State)" }
}

<# prints
node-1 Online
node-2 Online
node-3 Online
#>
