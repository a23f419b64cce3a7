# Every node is emptied, restarted and resumed.
$ErrorActionPreference = 'Stop'
foreach ($node in Get-ClusterNode) {
    Suspend-ClusterNode -Name $node -Drain | Out-Null
    while ($node.DrainStatus -eq 'InProgress') { Start-Sleep -Milliseconds 200 }
    Restart-Computer -ComputerName $node -Force -Wait -For PowerShell
    # The computer answers before its node has joined.
    while ($node.State -in 'Down', 'Joining') { Start-Sleep -Milliseconds 200 }
    "$node is back: $($node.State), $(@($node | Get-ClusterGroup).Count) roles"
    Resume-ClusterNode $node | Out-Null
}
"online: $(Get-ClusterGroup | Where-Object State -eq Online)"

<# prints
node-1 is back: Paused, 0 roles
node-2 is back: Paused, 0 roles
node-3 is back: Paused, 0 roles
online: Cluster Group db shop web
#>
