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
            'Enable-VMRemoteFXPhysicalVideoAdapter', 'Mount-VMHostAssignableDevice', 'New-VMSan',
            'Remove-VMAssignableDevice', 'Remove-VMFibreChannelHba', 'Remove-VMGpuPartitionAdapter',
            'Remove-VMHostAssignableDevice', 'Remove-VMRemoteFx3dVideoAdapter', 'Remove-VMSan', 'Rename-VMSan',
            'Set-VMFibreChannelHba', 'Set-VMGpuPartitionAdapter', 'Set-VMHostPartitionableGpu',
            'Set-VMRemoteFx3dVideoAdapter', 'Set-VMSan')
        'There is no directory, and a cluster has no account.' = @(
            'Add-WorkgroupClusterNode', 'Get-ClusterCredential', 'New-ClusterNameAccount', 'New-WorkgroupCluster',
            'Remove-WorkgroupCluster', 'Remove-WorkgroupClusterNode', 'Repair-ClusterNameAccount',
            'Set-WorkgroupClusterRemotingConfiguration', 'Test-WorkgroupCluster', 'Test-WorkgroupClusterRemoting',
            'Update-ClusterNetworkNameResource')
        'Storage Spaces Direct has no cache or data, and SCSI reservations are not simulated.' = @(
            'Clear-ClusterDiskReservation', 'Set-ClusterStorageSpacesDirect', 'Set-ClusterStorageSpacesDirectDisk')
        'Hyper-V Replica sends no data, and there is no replica VM.' = @(
            'Complete-VMFailover', 'Get-VMNetworkAdapterFailoverConfiguration', 'Import-VMInitialReplication',
            'Set-VMNetworkAdapterFailoverConfiguration', 'Set-VMReplicationAuthorizationEntry', 'Start-VMFailover',
            'Stop-VMFailover', 'Stop-VMInitialReplication', 'Stop-VMReplication', 'Test-VMReplicationConnection')
        'A virtual switch forwards no packets.' = @(
            'Add-VMNetworkAdapterAcl', 'Add-VMNetworkAdapterExtendedAcl', 'Add-VMNetworkAdapterRoutingDomainMapping',
            'Add-VMSwitch', 'Add-VMSwitchExtensionPortFeature', 'Add-VMSwitchExtensionSwitchFeature',
            'Get-VMNetworkAdapterIsolation', 'Get-VMNetworkAdapterRoutingDomainMapping',
            'Get-VMSwitchExtensionPortData', 'Get-VMSwitchExtensionPortFeature', 'Get-VMSwitchExtensionSwitchData',
            'Get-VMSwitchExtensionSwitchFeature', 'Get-VMSystemSwitchExtension',
            'Get-VMSystemSwitchExtensionPortFeature', 'Get-VMSystemSwitchExtensionSwitchFeature',
            'Remove-VMNetworkAdapterAcl', 'Remove-VMNetworkAdapterExtendedAcl',
            'Remove-VMNetworkAdapterRoutingDomainMapping', 'Remove-VMSwitchExtensionPortFeature',
            'Remove-VMSwitchExtensionSwitchFeature', 'Set-VMNetworkAdapterIsolation',
            'Set-VMNetworkAdapterRoutingDomainMapping', 'Set-VMSwitchExtensionPortFeature',
            'Set-VMSwitchExtensionSwitchFeature', 'Test-VMNetworkAdapter')
        'A virtual disk has no content.' = @(
            'Get-VHDSet', 'Get-VHDSnapshot', 'New-VFD', 'Optimize-VHDSet', 'Remove-VHDSnapshot', 'Set-VHD')
        'A guest has no operating system, console or firmware code.' = @(
            'Reset-ClusterVMMonitoredState', 'Copy-VMFile', 'Debug-VM', 'Disable-VMConsoleSupport',
            'Enable-VMConsoleSupport', 'Get-VMKeyProtector', 'Grant-VMConnectAccess', 'Revoke-VMConnectAccess',
            'Set-VMSecurityPolicy')
        'There are no resource pools.' = @(
            'Add-VMStoragePath', 'Get-VMResourcePool', 'Get-VMStoragePath', 'Measure-VMResourcePool',
            'New-VMResourcePool', 'Remove-VMResourcePool', 'Remove-VMStoragePath', 'Rename-VMResourcePool',
            'Set-VMResourcePool')
        'An import is never left half done.' = @(
            'Repair-VM')
        'The object model has nothing yet that the cmdlet could read or change.' = @(
            'Add-ClusterExcludedAdapter', 'Clear-ClusterNode', 'Get-ClusterDiagnosticInfo',
            'Get-ClusterExcludedAdapter', 'Remove-ClusterExcludedAdapter', 'Set-ClusterExcludedAdapter',
            'Disable-VMEventing', 'Enable-VMEventing', 'Get-VMHostCluster', 'Set-VMHostCluster', 'Start-VMTrace',
            'Stop-VMTrace')
    }
    # The properties, by type.
    Properties = @{
        'Microsoft.FailoverClusters.PowerShell.Cluster' = @(
            'DumpPolicy', 'SharedVolumeSecurityDescriptor')
        'Microsoft.FailoverClusters.PowerShell.ClusterNetworkInterface' = @(
            'AdapterId')
        'Microsoft.HyperV.PowerShell.VirtualMachine' = @(
            'GuestStatePath', 'RemoteFxAdapter')
        'Microsoft.HyperV.PowerShell.VMHost' = @(
            'HostNumaStatus', 'NumaStatus')
        'Microsoft.HyperV.PowerShell.VMMemory' = @(
            'HugePagesEnabled', 'MaximumPerNumaNode')
        'Microsoft.HyperV.PowerShell.VMNetworkAdapter' = @(
            'BandwidthPercentage', 'IsolationSetting', 'RoutingDomainList', 'VirtualFunction')
        'Microsoft.HyperV.PowerShell.VMInternalNetworkAdapter' = @(
            'AdapterId', 'BandwidthPercentage', 'Id', 'IsolationSetting', 'PortMirroringMode', 'VmmqEnabled',
            'VmqUsage', 'VmqWeight', 'VrssEnabled')
        'Microsoft.HyperV.PowerShell.VMProcessor' = @(
            'EnableLegacyApicMode', 'EnablePerfmonPmu', 'Id', 'OperationalStatus', 'StatusDescription')
        'Microsoft.HyperV.PowerShell.VMSwitch' = @(
            'AvailableIPSecSA', 'BandwidthPercentage')
        'Microsoft.HyperV.PowerShell.VMSnapshot' = @(
            'ComPort1', 'ComPort2', 'MemoryMaximum', 'MemoryMinimum', 'NetworkAdapters', 'VMIntegrationService')
        'Failsim.Wmi.Win32_ComputerSystem' = @(
            'ChassisSKUNumber', 'Roles')
        'Failsim.Wmi.Win32_OperatingSystem' = @(
            'NumberOfProcesses', 'NumberOfUsers', 'OSProductSuite')
        'Failsim.Wmi.Win32_Processor' = @(
            'Family', 'ProcessorId')
        'Failsim.Wmi.Win32_LogicalDisk' = @(
            'Compressed', 'MediaType', 'ProviderName', 'VolumeDirty', 'VolumeSerialNumber')
        'Failsim.Wmi.Win32_Volume' = @(
            'Automount', 'Compressed', 'DirtyBitSet', 'PageFilePresent', 'SerialNumber')
        'Failsim.Wmi.Win32_Service' = @(
            'Description', 'PathName', 'ProcessId', 'ServiceType')
    }
}
