# The cluster's choice avoids a role of the same class.
$classes = New-Object System.Collections.Specialized.StringCollection
$classes.AddRange(('front', 'shops'))
Get-ClusterGroup web, db | ForEach-Object { $_.AntiAffinityClassNames = $classes }
Move-ClusterGroup db node-3 | Out-Null
$web = Move-ClusterVirtualMachineRole web -MigrationType Quick
"$($web.AntiAffinityClassNames[1]): $($web.OwnerNode)"
Get-ClusterGroup web, db | ForEach-Object { $_.AntiAffinityClassNames = '' }

<# prints
shops: node-2
#>
