# The shared volume: its room, its way to each node, and its owner around maintenance.
$volume = Get-ClusterSharedVolume -Cluster "$((Get-Cluster).Name).$((Get-Cluster).Domain)"
foreach ($info in $volume.SharedVolumeInfo) {
    '{0}: {1:N0} TB, {2:N0} % free' -f $info.FriendlyVolumeName, ($info.Partition.Size / 1TB), $info.Partition.PercentFree
}
$volume | Get-ClusterSharedVolumeState -Node node-3 | ForEach-Object { "$($_.Node) $($_.StateInfo)" }
$volume | Move-ClusterSharedVolume -Node node-3
Suspend-ClusterNode node-3 | Out-Null
"paused: $($volume.OwnerNode.Name)"
Move-ClusterSharedVolume $volume.Name node-3 2>&1 | ForEach-Object { "$_" }
(Move-ClusterSharedVolume $volume.Name).OwnerNode.Name

<# prints
C:\ClusterStorage\Volume1: 10 TB, 100 % free
node-3 Direct
Name           State  OwnerNode
----           -----  ---------
Cluster Disk 2 Online node-3
paused: node-1
'Cluster Disk 2' moves only to a node that is Up.
node-2
#>
