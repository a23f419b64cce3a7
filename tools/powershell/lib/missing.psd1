# What Microsoft documents and the modules lack. docs/reference/missing.md is generated from this file.
@{
    # The cmdlets, by the reason why they are missing.
    Cmdlets    = @{
        'No hardware is passed through to guests.' = @(
            'Disable-AccelNetManagement', 'Disable-AccelNetVM', 'Enable-AccelNetManagement', 'Enable-AccelNetVM',
            'Get-AccelNetManagement', 'Get-AccelNetManagementPreReq', 'Get-AccelNetVM',
            'Get-VMAdaptersConnectedToEnabledIntentSwitch', 'Set-AccelNetManagement', 'Set-AccelNetVM',
            'Add-VMAssignableDevice', 'Add-VMFibreChannelHba', 'Add-VMGpuPartitionAdapter',
            'Add-VMHostAssignableDevice', 'Add-VMRemoteFx3dVideoAdapter', 'Connect-VMSan',
            'Disable-VMRemoteFXPhysicalVideoAdapter', 'Disconnect-VMSan', 'Dismount-VMHostAssignableDevice',
            'Enable-VMRemoteFXPhysicalVideoAdapter', 'Get-VMRemoteFXPhysicalVideoAdapter',
            'Get-VMRemoteFx3dVideoAdapter', 'Mount-VMHostAssignableDevice', 'New-VMSan', 'Remove-VMAssignableDevice',
            'Remove-VMFibreChannelHba', 'Remove-VMGpuPartitionAdapter', 'Remove-VMHostAssignableDevice',
            'Remove-VMRemoteFx3dVideoAdapter', 'Remove-VMSan', 'Rename-VMSan', 'Set-VMFibreChannelHba',
            'Set-VMGpuPartitionAdapter', 'Set-VMHostPartitionableGpu', 'Set-VMRemoteFx3dVideoAdapter', 'Set-VMSan')
        'There is no directory, and a cluster has no account.' = @(
            'Add-WorkgroupClusterNode', 'Get-ClusterCredential', 'New-ClusterNameAccount', 'New-WorkgroupCluster',
            'Remove-WorkgroupCluster', 'Remove-WorkgroupClusterNode', 'Repair-ClusterNameAccount',
            'Set-WorkgroupClusterRemotingConfiguration', 'Test-WorkgroupCluster', 'Test-WorkgroupClusterRemoting',
            'Update-ClusterNetworkNameResource')
        'Storage Spaces Direct has no cache or data, and SCSI reservations are not simulated.' = @(
            'Clear-ClusterDiskReservation', 'Repair-ClusterStorageSpacesDirect', 'Set-ClusterStorageSpacesDirect',
            'Set-ClusterStorageSpacesDirectDisk')
        'Hyper-V Replica sends no data, and there is no replica VM.' = @(
            'Complete-VMFailover', 'Get-VMNetworkAdapterFailoverConfiguration', 'Get-VMReplicationAuthorizationEntry',
            'Import-VMInitialReplication', 'New-VMReplicationAuthorizationEntry',
            'Remove-VMReplicationAuthorizationEntry', 'Set-VMNetworkAdapterFailoverConfiguration',
            'Set-VMReplicationAuthorizationEntry', 'Start-VMFailover', 'Stop-VMFailover', 'Stop-VMInitialReplication',
            'Stop-VMReplication', 'Test-VMReplicationConnection')
        'A virtual switch forwards no packets.' = @(
            'Add-VMNetworkAdapterAcl', 'Add-VMNetworkAdapterExtendedAcl', 'Add-VMNetworkAdapterRoutingDomainMapping',
            'Add-VMSwitch', 'Add-VMSwitchExtensionPortFeature', 'Add-VMSwitchExtensionSwitchFeature',
            'Get-VMNetworkAdapterIsolation', 'Get-VMNetworkAdapterRoutingDomainMapping', 'Get-VMNetworkAdapterTeamMapping',
            'Get-VMSwitchExtensionPortData', 'Get-VMSwitchExtensionPortFeature', 'Get-VMSwitchExtensionSwitchData',
            'Get-VMSwitchExtensionSwitchFeature', 'Get-VMSystemSwitchExtension',
            'Get-VMSystemSwitchExtensionPortFeature', 'Get-VMSystemSwitchExtensionSwitchFeature',
            'Remove-VMNetworkAdapterAcl', 'Remove-VMNetworkAdapterExtendedAcl',
            'Remove-VMNetworkAdapterRoutingDomainMapping', 'Remove-VMNetworkAdapterTeamMapping',
            'Remove-VMSwitchExtensionPortFeature', 'Remove-VMSwitchExtensionSwitchFeature',
            'Set-VMNetworkAdapterIsolation', 'Set-VMNetworkAdapterRoutingDomainMapping',
            'Set-VMNetworkAdapterTeamMapping', 'Set-VMSwitchExtensionPortFeature', 'Set-VMSwitchExtensionSwitchFeature',
            'Test-VMNetworkAdapter')
        'A virtual disk has no content.' = @(
            'Get-VHDSet', 'Get-VHDSnapshot', 'New-VFD', 'Optimize-VHDSet', 'Remove-VHDSnapshot', 'Set-VHD')
        'A guest has no operating system, console or firmware code.' = @(
            'Reset-ClusterVMMonitoredState', 'Copy-VMFile', 'Debug-VM', 'Disable-VMConsoleSupport',
            'Enable-VMConsoleSupport', 'Get-VMFloppyDiskDrive', 'Get-VMKeyProtector', 'Grant-VMConnectAccess',
            'Revoke-VMConnectAccess', 'Set-VMFloppyDiskDrive', 'Set-VMSecurityPolicy')
        'There are no resource pools.' = @(
            'Add-VMStoragePath', 'Get-VMHostNumaNodeStatus', 'Get-VMResourcePool', 'Get-VMStoragePath',
            'Measure-VMResourcePool', 'New-VMResourcePool', 'Remove-VMResourcePool', 'Remove-VMStoragePath',
            'Rename-VMResourcePool', 'Set-VMResourcePool')
        'An import is never left half done.' = @(
            'Repair-VM')
        'The object model has nothing yet that the cmdlet could read or change.' = @(
            'Add-ClusterExcludedAdapter', 'Clear-ClusterNode', 'Get-ClusterDiagnosticInfo',
            'Get-ClusterExcludedAdapter', 'Remove-ClusterExcludedAdapter', 'Set-ClusterExcludedAdapter',
            'Add-VMGroupMember', 'Disable-VMEventing', 'Enable-VMEventing', 'Get-VMGroup', 'Get-VMHostCluster',
            'New-VMGroup', 'Remove-VMGroup', 'Remove-VMGroupMember', 'Rename-VMGroup', 'Set-VMHostCluster',
            'Start-VMTrace', 'Stop-VMTrace')
    }
    # The properties, by type.
    Properties = @{
        'Microsoft.FailoverClusters.PowerShell.Cluster' = @(
            'DumpPolicy', 'RecentEventsResetTime', 'SharedVolumeSecurityDescriptor')
        'Microsoft.FailoverClusters.PowerShell.ClusterResource' = @(
            'MonitorProcessId')
        'Microsoft.FailoverClusters.PowerShell.ClusterNetworkInterface' = @(
            'AdapterId')
        'Microsoft.HyperV.PowerShell.VirtualMachine' = @(
            'FloppyDrive', 'GuestStatePath', 'RemoteFxAdapter')
        'Microsoft.HyperV.PowerShell.VMHost' = @(
            'ExternalNetworkAdapters', 'FibreChannelWwnn', 'FibreChannelWwpnMaximum', 'FibreChannelWwpnMinimum',
            'HostNumaStatus', 'InternalNetworkAdapters', 'NumaStatus')
        'Microsoft.HyperV.PowerShell.VMMemory' = @(
            'HugePagesEnabled', 'MaximumPerNumaNode')
        'Microsoft.HyperV.PowerShell.VMNetworkAdapter' = @(
            'AclList', 'BandwidthPercentage', 'ExtendedAclList', 'IovQueuePairsAssigned', 'IovUsage',
            'IsolationSetting', 'RoutingDomainList', 'VirtualFunction', 'VmmqEnabled', 'VmqUsage', 'VrssEnabled')
        'Microsoft.HyperV.PowerShell.VMSwitch' = @(
            'AvailableIPSecSA', 'AvailableVMQueues', 'BandwidthPercentage', 'IovVirtualFunctionCount',
            'NetAdapterInterfaceGuid', 'SoftwareRscEnabled')
        'Microsoft.HyperV.PowerShell.VMSnapshot' = @(
            'ComPort1', 'ComPort2', 'DynamicMemoryEnabled', 'Generation', 'IsClustered', 'MemoryMaximum',
            'MemoryMinimum', 'NetworkAdapters', 'ProcessorCount', 'Version', 'VMIntegrationService')
        'Failsim.Wmi.Win32_ComputerSystem' = @(
            'ChassisSKUNumber', 'DaylightInEffect', 'Description', 'PrimaryOwnerContact', 'PrimaryOwnerName', 'Roles',
            'SystemFamily', 'SystemSKUNumber')
        'Failsim.Wmi.Win32_OperatingSystem' = @(
            'BootDevice', 'BuildType', 'CodeSet', 'CountryCode', 'FreeSpaceInPagingFiles', 'NumberOfProcesses',
            'NumberOfUsers', 'Organization', 'OSProductSuite', 'RegisteredUser', 'SizeStoredInPagingFiles',
            'SystemDevice')
        'Failsim.Wmi.Win32_Processor' = @(
            'Family', 'L2CacheSize', 'L3CacheSize', 'ProcessorId', 'SecondLevelAddressTranslationExtensions',
            'VirtualizationFirmwareEnabled', 'VMMonitorModeExtensions')
        'Failsim.Wmi.Win32_LogicalDisk' = @(
            'Compressed', 'MediaType', 'ProviderName', 'VolumeDirty', 'VolumeSerialNumber')
        'Failsim.Wmi.Win32_Volume' = @(
            'Automount', 'Compressed', 'DirtyBitSet', 'PageFilePresent', 'SerialNumber')
        'Failsim.Wmi.Win32_Service' = @(
            'AcceptPause', 'DelayedAutoStart', 'Description', 'PathName', 'ProcessId',
            'ServiceType')
    }
}
