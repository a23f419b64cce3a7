# How many resources of each type.
Get-ClusterResourceType | ForEach-Object { '{0}: {1}' -f $_.DisplayName, @($_ | Get-ClusterResource).Count }

<# prints
Generic Application: 2
Generic Service: 0
IP Address: 1
Network Name: 1
Physical Disk: 0
Generic Script: 0
Distributed Network Name: 0
File Server: 0
Scale Out File Server: 0
iSCSI Target Server: 0
Distributed Transaction Coordinator: 0
File Share Quorum Witness: 0
Cloud Witness: 0
Virtual Machine: 3
Virtual Machine Configuration: 3
Storage QoS Policy Manager: 1
Virtual Machine Cluster WMI: 1
#>
