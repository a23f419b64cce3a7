@{
    Description       = 'The Hyper-V cmdlets for a failsim cluster'
    RootModule        = 'Hyper-V.psm1'
    ModuleVersion     = '2.0.0.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @()
    FunctionsToExport = @(
        'Add-VMHardDiskDrive', 'Add-VMNetworkAdapter', 'Checkpoint-VM', 'Connect-VMNetworkAdapter',
        'Disable-VMIntegrationService', 'Disconnect-VMNetworkAdapter', 'Enable-VMIntegrationService', 'Get-VHD',
        'Get-VM', 'Get-VMFirmware', 'Get-VMHardDiskDrive', 'Get-VMHost', 'Get-VMIntegrationService',
        'Get-VMNetworkAdapter', 'Get-VMNetworkAdapterVlan', 'Get-VMProcessor', 'Get-VMReplication',
        'Get-VMSnapshot', 'Get-VMSwitch', 'Move-VMStorage', 'New-VHD', 'New-VM', 'New-VMSwitch', 'Remove-VM',
        'Remove-VMHardDiskDrive', 'Remove-VMNetworkAdapter', 'Remove-VMSavedState', 'Remove-VMSnapshot',
        'Remove-VMSwitch', 'Restart-VM', 'Restore-VMSnapshot', 'Resume-VM', 'Save-VM', 'Set-VM', 'Set-VMFirmware',
        'Set-VMNetworkAdapter', 'Set-VMNetworkAdapterVlan', 'Set-VMProcessor', 'Start-VM', 'Stop-VM', 'Suspend-VM')
}
