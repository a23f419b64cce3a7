@{
    Description       = 'The cluster cmdlets for a failsim cluster'
    RootModule        = 'FailoverClusters.psm1'
    ModuleVersion     = '2.0.0.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @('Disable-ClusterS2D', 'Enable-ClusterS2D', 'Get-ClusterS2D', 'Repair-ClusterS2D')
    FunctionsToExport = @(
        'Add-ClusterCheckpoint', 'Add-ClusterDisk', 'Add-ClusterFileServerRole', 'Add-ClusterGenericApplicationRole',
        'Add-ClusterGenericScriptRole', 'Add-ClusterGenericServiceRole', 'Add-ClusterGroup',
        'Add-ClusterGroupSetDependency', 'Add-ClusterGroupToAffinityRule', 'Add-ClusterGroupToSet',
        'Add-ClusteriSCSITargetServerRole', 'Add-ClusterNode', 'Add-ClusterResource', 'Add-ClusterResourceDependency',
        'Add-ClusterResourceType', 'Add-ClusterScaleOutFileServerRole', 'Add-ClusterServerRole',
        'Add-ClusterSharedVolume', 'Add-ClusterSharedVolumeToAffinityRule', 'Add-ClusterVirtualMachineRole',
        'Add-ClusterVMMonitoredItem', 'Block-ClusterAccess', 'Disable-ClusterStorageSpacesDirect',
        'Enable-ClusterStorageSpacesDirect', 'Get-Cluster', 'Get-ClusterAccess', 'Get-ClusterAffinityRule',
        'Get-ClusterAvailableDisk', 'Get-ClusterCheckpoint', 'Get-ClusterFaultDomain', 'Get-ClusterFaultDomainXML',
        'Get-ClusterGroup', 'Get-ClusterGroupSet', 'Get-ClusterGroupSetDependency', 'Get-ClusterLog',
        'Get-ClusterNetwork', 'Get-ClusterNetworkInterface', 'Get-ClusterNode', 'Get-ClusterOwnerNode',
        'Get-ClusterParameter', 'Get-ClusterQuorum', 'Get-ClusterResource', 'Get-ClusterResourceDependency',
        'Get-ClusterResourceDependencyReport', 'Get-ClusterResourceType', 'Get-ClusterSharedVolume',
        'Get-ClusterSharedVolumeState', 'Get-ClusterStorageSpacesDirect', 'Get-ClusterVMMonitoredItem',
        'Grant-ClusterAccess', 'Move-ClusterGroup', 'Move-ClusterResource', 'Move-ClusterSharedVolume',
        'Move-ClusterVirtualMachineRole', 'New-Cluster', 'New-ClusterAffinityRule', 'New-ClusterFaultDomain',
        'New-ClusterGroupSet', 'Remove-Cluster', 'Remove-ClusterAccess', 'Remove-ClusterAffinityRule',
        'Remove-ClusterCheckpoint', 'Remove-ClusterFaultDomain', 'Remove-ClusterGroup',
        'Remove-ClusterGroupFromAffinityRule', 'Remove-ClusterGroupFromSet', 'Remove-ClusterGroupSet',
        'Remove-ClusterGroupSetDependency', 'Remove-ClusterNode', 'Remove-ClusterResource',
        'Remove-ClusterResourceDependency', 'Remove-ClusterResourceType', 'Remove-ClusterSharedVolume',
        'Remove-ClusterSharedVolumeFromAffinityRule', 'Remove-ClusterVMMonitoredItem',
        'Repair-ClusterStorageSpacesDirect', 'Resume-ClusterNode',
        'Resume-ClusterResource', 'Set-ClusterAffinityRule', 'Set-ClusterFaultDomain', 'Set-ClusterFaultDomainXML',
        'Set-ClusterGroupSet', 'Set-ClusterLog', 'Set-ClusterOwnerNode', 'Set-ClusterParameter', 'Set-ClusterQuorum',
        'Set-ClusterResourceDependency', 'Start-Cluster', 'Start-ClusterGroup', 'Start-ClusterNode',
        'Start-ClusterResource', 'Stop-Cluster', 'Stop-ClusterGroup', 'Stop-ClusterNode', 'Stop-ClusterResource',
        'Suspend-ClusterNode', 'Suspend-ClusterResource', 'Test-Cluster', 'Test-ClusterResourceFailure',
        'Update-ClusterFunctionalLevel', 'Update-ClusterIPResource', 'Update-ClusterVirtualMachineConfiguration')
}
