# The shared volume: its room, its way to each node, and its owner around maintenance.
$volume = Get-ClusterSharedVolume -Cluster "$((Get-Cluster).Name).$((Get-Cluster).Domain)"
foreach ($info in $volume.SharedVolumeInfo) {
    '{0}: {1:N0} TB, {2:N0} % free' -f
        $info.FriendlyVolumeName, ($info.Partition.Size / 1TB), $info.Partition.PercentFree
}
$volume | Get-ClusterSharedVolumeState -Node node-3 | ForEach-Object { "$($_.Node) $($_.StateInfo)" }
$volume | Move-ClusterSharedVolume -Node node-3
Suspend-ClusterNode node-3 -Drain -Wait | Out-Null
"drained: $($volume.OwnerNode.Name)"
Move-ClusterSharedVolume $volume.Name node-3 2>&1 | ForEach-Object { "$_" -split "`r`n" }
(Move-ClusterSharedVolume $volume.Name).OwnerNode.Name

<# prints
C:\ClusterStorage\Volume1: 10 TB, 100 % free
node-3 Direct
Name           State  Node
----           -----  ----
Cluster Disk 2 Online node-3
drained: node-1
Volume 'Volume1' moves only to a node that is Up, not paused, and reaches its disk.
    A cluster node is not available for this operation
node-2
#>
