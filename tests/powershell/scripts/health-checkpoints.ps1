# Forgotten checkpoints and replicas.
Get-ClusterGroup db, old | Get-VM | ForEach-Object {
    $replicas = @(Get-VMReplication -VMName $_.Name -ComputerName $_.ComputerName)
    "$($_.Name): $(@($_ | Get-VMSnapshot).Count) checkpoints, $($replicas.Count) replicas"
}

<# prints
db: 0 checkpoints, 0 replicas
old: 0 checkpoints, 0 replicas
#>
