# Which nodes stand together.
Get-ClusterFaultDomain -Type Site | ForEach-Object { "$($_.Name): $($_.ChildrenNames)" }
(Get-ClusterFaultDomain -Name node-2).ParentName

<# prints
site-1: node-1 node-3
site-2: node-2
site-2
#>
