# A role outlives its node, and the event log tells of it.
# The cluster's clock may be ahead of this computer's, so the start time comes from the newest event.
$begun = (Get-WinEvent -MaxEvents 1).TimeCreated
(Stop-ClusterNode node-2).State.ToString()
$shop = Get-ClusterGroup shop
# The drain ends when the role has left the node, and its resources may still be coming online.
while ($shop.State -ne 'Online') { Start-Sleep -Milliseconds 200 }
"$($shop.State), elsewhere: $($shop.OwnerNode -ne 'node-2')"
Get-WinEvent -FilterHashtable @{ LogName = 'System'; Id = 1135, 1177; StartTime = $begun } |
    ForEach-Object { "$($_.Id) $($_.LevelDisplayName) $($_.Properties[0].Value)" }
$node = Start-ClusterNode node-2
while ($node.State -eq 'Joining') { Start-Sleep -Milliseconds 200 }
$node.State.ToString()

<# prints
Down
Online, elsewhere: True
1135 Critical node-2
Up
#>
