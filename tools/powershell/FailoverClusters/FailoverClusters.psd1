@{
    Description       = 'The cluster cmdlets for a failsim cluster'
    RootModule        = 'FailoverClusters.psm1'
    ModuleVersion     = '2.0.0.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @()
    FunctionsToExport = @(
        'Add-ClusterGroup', 'Add-ClusterNode', 'Add-ClusterResource', 'Add-ClusterVirtualMachineRole',
        'Get-Cluster', 'Get-ClusterAccess', 'Get-ClusterAffinityRule',
        'Get-ClusterFaultDomain', 'Get-ClusterGroup', 'Get-ClusterLog',
        'Get-ClusterNetwork', 'Get-ClusterNetworkInterface', 'Get-ClusterNode', 'Get-ClusterOwnerNode',
        'Get-ClusterParameter', 'Get-ClusterQuorum', 'Get-ClusterResource', 'Get-ClusterResourceDependency',
        'Get-ClusterResourceType', 'Get-ClusterSharedVolume', 'Get-ClusterSharedVolumeState', 'Move-ClusterGroup',
        'Move-ClusterSharedVolume', 'Move-ClusterVirtualMachineRole', 'Remove-ClusterGroup', 'Remove-ClusterNode',
        'Remove-ClusterResource', 'Resume-ClusterNode', 'Set-ClusterOwnerNode', 'Set-ClusterParameter',
        'Set-ClusterQuorum', 'Set-ClusterResourceDependency', 'Start-ClusterGroup', 'Start-ClusterNode',
        'Start-ClusterResource', 'Stop-ClusterGroup', 'Stop-ClusterNode', 'Stop-ClusterResource',
        'Suspend-ClusterNode', 'Test-ClusterResourceFailure')
}
