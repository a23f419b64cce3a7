# Cmdlets for which the cluster has no data.

Add-RefusingCommand $ExecutionContext.SessionState.Module @{
    'the shared volume has no name, owner or size' =
        'Get-ClusterSharedVolume', 'Get-ClusterSharedVolumeState', 'Move-ClusterSharedVolume'
    'a cluster has one token, and no accounts' = 'Get-ClusterAccess'
}
