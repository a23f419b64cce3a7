# A node is emptied, and gets its roles back.
$node = Suspend-ClusterNode -Name node-1 -Drain -TargetNode node-3 -Wait
"$($node.State), $($node.DrainStatus); node-3 has $(Get-ClusterNode node-3 | Get-ClusterGroup)"
$node | Resume-ClusterNode -Failback Immediate | Out-Null
while (@($node | Get-ClusterGroup | Where-Object State -eq Online).Count -lt 2) { Start-Sleep -Milliseconds 200 }
"$($node.State) with $($node | Get-ClusterGroup)"

<# prints
Paused, Completed; node-3 has db old web
Up with db web
#>
