# A migration that is too slow is called off.
(Get-ClusterNode node-1).MigrationBandwidthLimit = 64KB
Move-ClusterVirtualMachineRole -Name web -Node node-2 -Wait 0 | Out-Null
(Get-VM web).Status
(Move-ClusterVirtualMachineRole -Name web -Cancel).OwnerNode.Name
(Get-ClusterResource 'Virtual Machine web' | Get-ClusterParameter MigrationState).Value
(Get-ClusterNode node-1).MigrationBandwidthLimit = 0

<# prints
Migrating virtual machine
node-1
4
#>
