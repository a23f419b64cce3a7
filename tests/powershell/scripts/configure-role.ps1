# A role of three resources, from its beginning to its end.
$group = Add-ClusterGroup mail
'store', 'queue', 'smtp' |
    ForEach-Object { $group | Add-ClusterResource -Name $_ -ResourceType 'Generic Application' } | Out-Null
foreach ($expression in '[queue] and [store]', '[store]') {
    (Set-ClusterResourceDependency smtp $expression | Get-ClusterResourceDependency).DependencyExpression
}
Start-ClusterResource smtp | Out-Null
"online: $($group | Get-ClusterResource | Where-Object State -eq Online)"
Remove-ClusterResource queue -Force
"$(($group | Stop-ClusterGroup).State), $(($group | Start-ClusterGroup).State): $($group | Get-ClusterResource)"
$group | Remove-ClusterGroup -RemoveResources -Force
"$(Get-ClusterGroup)"

<# prints
([queue]) and ([store])
([store])
online: smtp store
Offline, Online: smtp store
Available Storage Cluster Group db old shop web
#>
