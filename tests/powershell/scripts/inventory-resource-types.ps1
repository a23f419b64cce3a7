# How many resources of each type.
Get-ClusterResourceType | ForEach-Object { '{0}: {1}' -f $_.DisplayName, ($_ | Get-ClusterResource).Count }

<# prints
Generic Application: 2
Virtual Machine: 3
Virtual Machine Configuration: 3
#>
