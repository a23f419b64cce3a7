# Settings are assigned, and read anew.
$cluster = Get-Cluster
foreach ($level in 2, 1) {
    $cluster.AutoBalancerLevel = $level
    Get-ClusterResource 'Virtual Machine db' | Set-ClusterParameter -Name OfflineAction -Value $level
    $action = Get-ClusterResource 'Virtual Machine db' | Get-ClusterParameter Offline*
    "$((Get-Cluster).AutoBalancerLevel) $($action.Value)"
}
try { $cluster.SameSubnetDelay = 1 } catch { "refused, and still $($cluster.SameSubnetDelay)" }

<# prints
2 2
1 1
refused, and still 1000
#>
