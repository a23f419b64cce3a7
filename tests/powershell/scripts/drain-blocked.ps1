# A role that may run nowhere else stops the maintenance.
Set-ClusterOwnerNode -Resource disk -Owners node-2
try { Suspend-ClusterNode node-2 -Drain -Wait -ErrorAction Stop }
catch { "drain $((Get-ClusterNode node-2).DrainStatus); the error names shop: $($_.Exception.Message -match 'shop')" }
finally { Get-ClusterResource disk | Set-ClusterOwnerNode -Owners (Get-ClusterNode) }

<# prints
drain Failed; the error names shop: True
#>
