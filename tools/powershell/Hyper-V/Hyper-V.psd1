@{
    Description       = 'The Hyper-V cmdlets for a failsim cluster'
    RootModule        = 'Hyper-V.psm1'
    ModuleVersion     = '2.0.0.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @('Get-VMCheckpoint', 'Remove-VMCheckpoint', 'Rename-VMCheckpoint', 'Restore-VMCheckpoint')
    FunctionsToExport = @(
        'Add-VMDvdDrive', 'Add-VMHardDiskDrive', 'Add-VMNetworkAdapter', 'Add-VMSwitchTeamMember', 'Checkpoint-VM',
        'Compare-VM', 'Connect-VMNetworkAdapter', 'Convert-VHD', 'Disable-VMIntegrationService', 'Disable-VMMigration',
        'Disable-VMTPM', 'Disconnect-VMNetworkAdapter', 'Enable-VMIntegrationService', 'Enable-VMMigration',
        'Enable-VMTPM', 'Export-VM', 'Get-VHD', 'Get-VM', 'Get-VMAssignableDevice', 'Get-VMConnectAccess',
        'Get-VMDvdDrive', 'Get-VMFibreChannelHba', 'Get-VMFirmware', 'Get-VMGpuPartitionAdapter', 'Get-VMHardDiskDrive',
        'Get-VMHost', 'Get-VMHostNumaNode', 'Get-VMHostSupportedVersion', 'Get-VMIdeController',
        'Get-VMIntegrationService', 'Get-VMMemory', 'Get-VMMigrationNetwork', 'Get-VMNetworkAdapter',
        'Get-VMNetworkAdapterAcl', 'Get-VMNetworkAdapterExtendedAcl', 'Get-VMNetworkAdapterVlan', 'Get-VMProcessor',
        'Get-VMReplication', 'Get-VMReplicationServer', 'Get-VMScsiController', 'Get-VMSecurity', 'Get-VMSnapshot',
        'Get-VMSwitch', 'Get-VMSwitchTeam', 'Measure-VMReplication', 'Move-VM', 'Move-VMStorage', 'New-VHD', 'New-VM',
        'New-VMSwitch', 'Remove-VM', 'Remove-VMDvdDrive', 'Remove-VMHardDiskDrive', 'Remove-VMNetworkAdapter',
        'Remove-VMSavedState', 'Remove-VMSnapshot', 'Remove-VMSwitch', 'Remove-VMSwitchTeamMember', 'Rename-VM',
        'Rename-VMNetworkAdapter', 'Rename-VMSnapshot', 'Rename-VMSwitch', 'Resize-VHD', 'Restart-VM',
        'Restore-VMSnapshot', 'Resume-VM', 'Save-VM', 'Set-VM', 'Set-VMDvdDrive', 'Set-VMFirmware',
        'Set-VMHardDiskDrive', 'Set-VMHost', 'Set-VMKeyProtector', 'Set-VMMemory', 'Set-VMNetworkAdapter',
        'Set-VMNetworkAdapterVlan', 'Set-VMProcessor', 'Set-VMSecurity', 'Set-VMSwitch', 'Start-VM', 'Stop-VM',
        'Suspend-VM', 'Test-VHD', 'Update-VMVersion')
}
