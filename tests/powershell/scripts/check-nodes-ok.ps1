# A check in the manner of Nagios: all is well.
$nodes = Get-ClusterNode
$up = @($nodes | Where-Object { $_.State -eq [Microsoft.FailoverClusters.PowerShell.ClusterNodeState]::Up })
if ($up.Count -lt $nodes.Count) { 'CRITICAL'; exit 2 }
"OK | up=$($up.Count)"
exit 0

<# prints
OK | up=3
#>
