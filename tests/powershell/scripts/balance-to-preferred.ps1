# Roles go to their preferred owners.
Get-ClusterGroup shop | Set-ClusterOwnerNode node-3, node-1
foreach ($list in Get-ClusterGroup | Get-ClusterOwnerNode | Where-Object OwnerNodes) {
    $moved = $list.ClusterObject | Move-ClusterGroup -Node $list.OwnerNodes[0]
    "$moved prefers $($list.OwnerNodes.Name), and is on $($moved.OwnerNode)"
}
Set-ClusterOwnerNode -Group shop -Owners ''

<# prints
shop prefers node-3 node-1, and is on node-3
#>
