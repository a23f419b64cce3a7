"""The most that each cmdlet can do to a cluster. test_fault_rights.py fails for a cmdlet that is missing here.

The names of the effects are those of the routes (node/api/routes.h). A cmdlet with the verb Get only reads, and a cmdlet
that is generated from a record class needs the role of that class.
"""

# Each script has that effect in a cluster in which the Cluster service of node-3 is stopped.
BREAKS = {
    "Disable-NetAdapter": "Get-NetAdapter -Physical -CimSession node-2 | Select-Object -Last 1 | Disable-NetAdapter",
    # A node cannot coordinate a run at all, so the script poses as one that runs on another computer.
    "Invoke-CauRun": "$env:FAILSIM_ENDS_WITH = ''; Invoke-CauRun -Force",
    "Invoke-CimMethod": "Get-CimInstance Win32_OperatingSystem -ComputerName node-2 | Invoke-CimMethod -MethodName Reboot",
    "Invoke-WmiMethod": "Get-WmiObject Win32_OperatingSystem -ComputerName node-2 | Invoke-WmiMethod -Name Shutdown",
    "Restart-Computer": "Restart-Computer node-2 -Force",
    "Restart-NetAdapter": "Get-NetAdapter -Physical -CimSession node-2 | Select-Object -Last 1 | Restart-NetAdapter",
    "Restart-Service": "Get-Service ClusSvc -ComputerName node-2 | Restart-Service",
    "Set-CimInstance": """Get-CimInstance -Namespace root/mscluster MSCluster_Resource -Filter "Name = 'Virtual Machine web'" |
        Set-CimInstance -Property @{ Description = 'changed'; 'PrivateProperties.ShutdownBlocked' = 1 }""",
    "Set-ClusterParameter":
        "Get-ClusterResource 'Virtual Machine web' | Set-ClusterParameter ShutdownBlocked 1",
    "Set-Service": "Set-Service ClusSvc -ComputerName node-2 -StartupType Disabled -Status Stopped",
    "Set-WmiInstance": """Get-WmiObject -Namespace root/mscluster MSCluster_Resource -Filter "Name = 'Virtual Machine web'" |
        Set-WmiInstance -Arguments @{ 'PrivateProperties.ShutdownBlocked' = 1 }""",
    "Start-Cluster": "Start-Cluster",
    "Start-ClusterNode": "Start-ClusterNode node-3",
    "Start-Service": "Get-Service ClusSvc -ComputerName node-3 | Start-Service",
    "Stop-Cluster": "Stop-Cluster -Force",
    "Stop-ClusterNode": "Stop-ClusterNode node-2",
    "Stop-Computer": "Stop-Computer node-2 -Force",
    "Stop-Service": "Get-Service ClusSvc -ComputerName node-2 | Stop-Service",
    "Test-ClusterResourceFailure": "Test-ClusterResourceFailure disk",
}

ADMINISTERS = {
    "Add-ClusterNode": "Add-ClusterNode node-4",
    "Remove-ClusterNode": "Remove-ClusterNode node-3 -Force",
    "Set-ClusterQuorum": "Set-ClusterQuorum -FileShareWitness server-share",
}

# These cmdlets need the role `break`, too. The Administrator runs the first script, so that the second has something to do.
NEEDS_PREPARATION = {
    "Enable-NetAdapter": (BREAKS["Disable-NetAdapter"], BREAKS["Disable-NetAdapter"].replace("Disable-", "Enable-")),
    "Remove-Cluster": (r"$null = Set-ClusterQuorum -FileShareWitness \\server\share -WarningAction Ignore", "Remove-Cluster -Force"),
    "New-Cluster": ("Remove-Cluster -Force", "New-Cluster other -Node node-1, node-2, node-3"),
}

# These cmdlets write only records of a class that needs the Administrator, which tests/node/model/records_test.cc tries.
GUARDED_BY_RECORD_CLASS = ["Stop-CauRun"]

# The role `operate` suffices for everything that these cmdlets do themselves.
OPERATES = """
    Add-ClusterCheckpoint Add-ClusterDisk Add-ClusterFileServerRole Add-ClusterGenericApplicationRole
    Add-ClusterGenericScriptRole Add-ClusterGenericServiceRole Add-ClusterGroup Add-ClusterGroupSetDependency
    Add-ClusterGroupToAffinityRule Add-ClusterGroupToSet Add-ClusterResource Add-ClusterResourceDependency
    Add-ClusterResourceType Add-ClusterScaleOutFileServerRole Add-ClusterServerRole Add-ClusterSharedVolume
    Add-ClusterSharedVolumeToAffinityRule Add-ClusterVMMonitoredItem Add-ClusterVirtualMachineRole
    Add-ClusteriSCSITargetServerRole Add-MpPreference Add-NetNatStaticMapping Add-VMDvdDrive Add-VMGroupMember
    Add-VMHardDiskDrive Add-VMMigrationNetwork Add-VMNetworkAdapter Add-VMScsiController Add-VMSwitchTeamMember
    Block-ClusterAccess Checkpoint-VM Clear-Disk Clear-DnsClientCache Compare-VM Connect-PSSession
    Connect-VMNetworkAdapter Convert-VHD Disable-ClusterStorageSpacesDirect Disable-NetAdapterBinding
    Disable-NetAdapterLso Disable-NetAdapterQos Disable-NetAdapterRdma Disable-NetAdapterRsc Disable-NetAdapterRss
    Disable-NetAdapterVmq Disable-StorageMaintenanceMode Disable-VMIntegrationService Disable-VMMigration
    Disable-VMResourceMetering Disable-VMSwitchExtension Disable-VMTPM Disable-WSManCredSSP
    Disable-WindowsOptionalFeature Disconnect-PSSession Disconnect-VMNetworkAdapter Dismount-DiskImage Dismount-VHD
    Enable-ClusterStorageSpacesDirect Enable-NetAdapterBinding Enable-NetAdapterLso Enable-NetAdapterQos
    Enable-NetAdapterRdma Enable-NetAdapterRsc Enable-NetAdapterRss Enable-NetAdapterVmq Enable-PSRemoting
    Enable-StorageMaintenanceMode Enable-VMIntegrationService Enable-VMMigration Enable-VMReplication
    Enable-VMResourceMetering Enable-VMSwitchExtension Enable-VMTPM Enable-WSManCredSSP Enable-WindowsOptionalFeature
    Export-VM Export-VMSnapshot Format-Volume Grant-ClusterAccess Grant-SmbShareAccess Import-VM Initialize-Disk
    Install-WindowsFeature Invoke-CauScan Invoke-Command Measure-VM Measure-VMReplication Merge-VHD Mount-DiskImage
    Mount-VHD Move-ClusterGroup Move-ClusterResource Move-ClusterSharedVolume Move-ClusterVirtualMachineRole Move-VM
    Move-VMStorage New-CimInstance New-CimSession New-CimSessionOption New-ClusterAffinityRule New-ClusterFaultDomain
    New-ClusterGroupSet New-EventLog New-HgsKeyProtector New-NetIPAddress New-NetLbfoTeam New-NetQosPolicy New-NetRoute
    New-PSSession New-PSSessionOption New-Partition New-SmbShare New-VHD New-VM New-VMGroup
    New-VMReplicationAuthorizationEntry New-VMSwitch New-Volume Optimize-VHD Remove-CimSession Remove-ClusterAccess
    Remove-ClusterAffinityRule Remove-ClusterCheckpoint Remove-ClusterFaultDomain Remove-ClusterGroup
    Remove-ClusterGroupFromAffinityRule Remove-ClusterGroupFromSet Remove-ClusterGroupSet
    Remove-ClusterGroupSetDependency Remove-ClusterResource Remove-ClusterResourceDependency Remove-ClusterResourceType
    Remove-ClusterSharedVolume Remove-ClusterSharedVolumeFromAffinityRule Remove-ClusterVMMonitoredItem
    Remove-MpPreference Remove-NetIPAddress Remove-NetLbfoTeam Remove-NetNat Remove-NetRoute Remove-PSSession
    Remove-SmbShare Remove-VM Remove-VMDvdDrive Remove-VMGroup Remove-VMGroupMember Remove-VMHardDiskDrive
    Remove-VMMigrationNetwork Remove-VMNetworkAdapter Remove-VMNetworkAdapterTeamMapping Remove-VMReplication
    Remove-VMReplicationAuthorizationEntry Remove-VMSavedState Remove-VMScsiController Remove-VMSnapshot Remove-VMSwitch
    Remove-VMSwitchTeamMember Rename-NetAdapter Rename-VM Rename-VMGroup Rename-VMNetworkAdapter Rename-VMSnapshot
    Rename-VMSwitch Repair-ClusterStorageSpacesDirect
    Reset-VMReplicationStatistics Reset-VMResourceMetering Resize-Partition Resize-VHD Resolve-DnsName
    Restart-VM Restore-VMSnapshot Resume-ClusterNode Resume-ClusterResource Resume-VM Resume-VMReplication
    Revoke-SmbShareAccess Save-VM Set-ClusterAffinityRule Set-ClusterFaultDomain Set-ClusterFaultDomainXML
    Set-ClusterGroupSet Set-ClusterLog Set-ClusterOwnerNode Set-ClusterResourceDependency Set-Disk Set-DnsClient
    Set-DnsClientServerAddress Set-NetAdapterAdvancedProperty Set-NetAdapterLso Set-NetAdapterQos Set-NetAdapterRdma
    Set-NetAdapterRsc Set-NetAdapterRss Set-NetAdapterVmq Set-NetConnectionProfile Set-NetIPInterface
    Set-NetQosDcbxSetting Set-Partition Set-VM Set-VMBios Set-VMComPort Set-VMDvdDrive Set-VMFirmware
    Set-VMFloppyDiskDrive Set-VMHardDiskDrive Set-VMHost Set-VMKeyProtector Set-VMMemory Set-VMMigrationNetwork
    Set-VMNetworkAdapter Set-VMNetworkAdapterTeamMapping Set-VMNetworkAdapterVlan Set-VMProcessor Set-VMReplication
    Set-VMReplicationServer Set-VMSecurity Set-VMSwitch Set-VMSwitchTeam Set-VMVideo Set-Volume Start-ClusterGroup
    Start-ClusterResource Start-VM Start-VMInitialReplication Stop-ClusterGroup Stop-ClusterResource Stop-VM
    Suspend-ClusterNode Suspend-ClusterResource Suspend-VM Suspend-VMReplication Test-Cluster Test-Connection
    Test-NetConnection Test-VHD Test-WSMan Uninstall-WindowsFeature Update-ClusterFunctionalLevel
    Update-ClusterIPResource Update-ClusterVirtualMachineConfiguration Update-HostStorageCache Update-MpSignature
    Update-StorageProviderCache Update-VMVersion Wait-VM Write-EventLog
""".split()
