@{
    Description       = 'The Hyper-V cmdlets for a failsim cluster'
    RootModule        = 'Hyper-V.psm1'
    ModuleVersion     = '2.0.0.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @(
        'Export-VMCheckpoint', 'Get-VMCheckpoint', 'Remove-VMCheckpoint', 'Rename-VMCheckpoint', 'Restore-VMCheckpoint')
    FunctionsToExport = @(
        'Add-VMDvdDrive', 'Add-VMGroupMember', 'Add-VMHardDiskDrive', 'Add-VMMigrationNetwork', 'Add-VMNetworkAdapter',
        'Add-VMScsiController', 'Add-VMSwitchTeamMember', 'Checkpoint-VM', 'Compare-VM', 'Connect-VMNetworkAdapter',
        'Convert-VHD', 'Disable-VMIntegrationService', 'Disable-VMMigration', 'Disable-VMResourceMetering',
        'Disable-VMSwitchExtension', 'Disable-VMTPM', 'Disconnect-VMNetworkAdapter', 'Dismount-VHD',
        'Enable-VMIntegrationService', 'Enable-VMMigration', 'Enable-VMReplication', 'Enable-VMResourceMetering',
        'Enable-VMSwitchExtension', 'Enable-VMTPM', 'Export-VM', 'Export-VMSnapshot', 'Get-VHD', 'Get-VM',
        'Get-VMAssignableDevice', 'Get-VMBios', 'Get-VMComPort', 'Get-VMConnectAccess', 'Get-VMDvdDrive',
        'Get-VMFibreChannelHba', 'Get-VMFirmware', 'Get-VMFloppyDiskDrive', 'Get-VMGpuPartitionAdapter', 'Get-VMGroup',
        'Get-VMHardDiskDrive', 'Get-VMHost', 'Get-VMHostAssignableDevice', 'Get-VMHostNumaNode',
        'Get-VMHostNumaNodeStatus', 'Get-VMHostPartitionableGpu', 'Get-VMHostSupportedVersion', 'Get-VMIdeController',
        'Get-VMIntegrationService', 'Get-VMMemory', 'Get-VMMigrationNetwork', 'Get-VMNetworkAdapter',
        'Get-VMNetworkAdapterAcl', 'Get-VMNetworkAdapterExtendedAcl', 'Get-VMNetworkAdapterTeamMapping',
        'Get-VMNetworkAdapterVlan', 'Get-VMProcessor', 'Get-VMRemoteFx3dVideoAdapter',
        'Get-VMRemoteFXPhysicalVideoAdapter', 'Get-VMReplication', 'Get-VMReplicationAuthorizationEntry',
        'Get-VMReplicationServer', 'Get-VMSan', 'Get-VMScsiController', 'Get-VMSecurity', 'Get-VMSnapshot',
        'Get-VMSwitch', 'Get-VMSwitchExtension', 'Get-VMSwitchTeam', 'Get-VMVideo', 'Import-VM', 'Measure-VM',
        'Measure-VMReplication', 'Merge-VHD', 'Mount-VHD', 'Move-VM', 'Move-VMStorage', 'New-VHD', 'New-VM',
        'New-VMGroup', 'New-VMReplicationAuthorizationEntry', 'New-VMSwitch', 'Optimize-VHD', 'Remove-VM',
        'Remove-VMDvdDrive', 'Remove-VMGroup', 'Remove-VMGroupMember', 'Remove-VMHardDiskDrive',
        'Remove-VMMigrationNetwork', 'Remove-VMNetworkAdapter', 'Remove-VMNetworkAdapterTeamMapping',
        'Remove-VMReplication', 'Remove-VMReplicationAuthorizationEntry', 'Remove-VMSavedState',
        'Remove-VMScsiController', 'Remove-VMSnapshot', 'Remove-VMSwitch', 'Remove-VMSwitchTeamMember', 'Rename-VM',
        'Rename-VMGroup', 'Rename-VMNetworkAdapter', 'Rename-VMSnapshot', 'Rename-VMSwitch',
        'Reset-VMReplicationStatistics', 'Reset-VMResourceMetering', 'Resize-VHD', 'Restart-VM', 'Restore-VMSnapshot',
        'Resume-VM', 'Resume-VMReplication', 'Save-VM', 'Set-VM', 'Set-VMBios', 'Set-VMComPort', 'Set-VMDvdDrive',
        'Set-VMFirmware', 'Set-VMFloppyDiskDrive', 'Set-VMHardDiskDrive', 'Set-VMHost', 'Set-VMKeyProtector',
        'Set-VMMemory', 'Set-VMMigrationNetwork', 'Set-VMNetworkAdapter', 'Set-VMNetworkAdapterTeamMapping',
        'Set-VMNetworkAdapterVlan', 'Set-VMProcessor', 'Set-VMReplication', 'Set-VMReplicationServer', 'Set-VMSecurity',
        'Set-VMSwitch', 'Set-VMSwitchTeam', 'Set-VMVideo', 'Start-VM', 'Start-VMInitialReplication', 'Stop-VM',
        'Suspend-VM', 'Suspend-VMReplication', 'Test-VHD', 'Update-VMVersion', 'Wait-VM')
}
