@{
    Description       = 'Replacements for the Windows cmdlets that cluster scripts use'
    RootModule        = 'Failsim.psm1'
    ModuleVersion     = '1.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @('Add-WindowsFeature', 'gcai', 'gcim', 'gcms', 'gwmi', 'icim', 'iwmi', 'ncms', 'ncso', 'rcms',
        'Remove-WindowsFeature', 'scim', 'swmi')
    FunctionsToExport = @(
        'Add-MpPreference', 'Add-NetNatStaticMapping', 'Clear-Disk', 'Clear-DnsClientCache', 'Connect-PSSession',
        'Disable-NetAdapterBinding', 'Disable-NetFirewallRule', 'Disable-StorageMaintenanceMode',
        'Disable-WindowsOptionalFeature', 'Disable-WSManCredSSP', 'Disconnect-PSSession', 'Dismount-DiskImage',
        'Enable-NetAdapterBinding', 'Enable-NetFirewallRule', 'Enable-PSRemoting', 'Enable-StorageMaintenanceMode',
        'Enable-WindowsOptionalFeature', 'Enable-WSManCredSSP', 'Format-Volume', 'Get-CimAssociatedInstance',
        'Get-CimInstance', 'Get-CimSession', 'Get-ComputerInfo', 'Get-Counter', 'Get-Disk', 'Get-DiskImage',
        'Get-DnsClient', 'Get-DnsClientServerAddress', 'Get-EventLog', 'Get-HealthFault', 'Get-HgsGuardian',
        'Get-HotFix', 'Get-InitiatorPort', 'Get-IscsiConnection', 'Get-IscsiSession', 'Get-IscsiTarget',
        'Get-IscsiTargetPortal', 'Get-MpComputerStatus', 'Get-MpPreference', 'Get-NetAdapter',
        'Get-NetAdapterAdvancedProperty', 'Get-NetAdapterBinding', 'Get-NetAdapterQos', 'Get-NetAdapterRdma',
        'Get-NetAdapterRss', 'Get-NetAdapterSriov', 'Get-NetAdapterVmq', 'Get-NetConnectionProfile',
        'Get-NetFirewallProfile', 'Get-NetFirewallRule', 'Get-NetIPAddress', 'Get-NetIPConfiguration',
        'Get-NetIPInterface', 'Get-NetLbfoTeam', 'Get-NetLbfoTeamMember', 'Get-NetNat', 'Get-NetNatStaticMapping',
        'Get-NetQosFlowControl', 'Get-NetQosPolicy', 'Get-NetQosTrafficClass', 'Get-NetRoute', 'Get-Partition',
        'Get-PartitionSupportedSize', 'Get-PhysicalDisk', 'Get-PSSession', 'Get-Service', 'Get-SmbConnection',
        'Get-SmbMultichannelConnection', 'Get-SmbOpenFile', 'Get-SmbSession', 'Get-SmbShare', 'Get-SmbShareAccess',
        'Get-StorageEnclosure', 'Get-StorageFaultDomain', 'Get-StorageJob', 'Get-StorageNode', 'Get-StoragePool',
        'Get-StorageQosFlow', 'Get-StorageQosPolicy', 'Get-StorageScaleUnit', 'Get-StorageSubSystem', 'Get-StorageTier',
        'Get-VirtualDisk', 'Get-Volume', 'Get-WindowsFeature', 'Get-WindowsOptionalFeature', 'Get-WinEvent',
        'Get-WmiObject', 'Get-WSManCredSSP', 'Grant-SmbShareAccess', 'Initialize-Disk', 'Install-WindowsFeature',
        'Invoke-CimMethod', 'Invoke-Command', 'Invoke-WmiMethod', 'Mount-DiskImage', 'New-CimSession',
        'New-CimSessionOption', 'New-EventLog', 'New-HgsGuardian', 'New-HgsKeyProtector', 'New-NetFirewallRule',
        'New-NetIPAddress', 'New-NetNat', 'New-NetRoute', 'New-Partition', 'New-PSSession', 'New-SmbShare',
        'New-Volume', 'Remove-CimSession', 'Remove-HgsGuardian', 'Remove-MpPreference', 'Remove-NetFirewallRule',
        'Remove-NetIPAddress', 'Remove-NetNat', 'Remove-NetNatStaticMapping', 'Remove-NetRoute', 'Remove-PSSession',
        'Remove-SmbShare', 'Rename-NetAdapter', 'Resize-Partition', 'Resolve-DnsName', 'Restart-Computer',
        'Restart-Service', 'Revoke-SmbShareAccess', 'Set-CimInstance', 'Set-Disk', 'Set-DnsClient',
        'Set-DnsClientServerAddress', 'Set-NetAdapterAdvancedProperty', 'Set-NetConnectionProfile',
        'Set-NetFirewallProfile', 'Set-NetIPInterface', 'Set-Partition', 'Set-Service', 'Set-Volume', 'Set-WmiInstance',
        'Start-Service', 'Stop-Computer', 'Stop-Service', 'Test-Connection', 'Test-NetConnection', 'Test-WSMan',
        'Uninstall-WindowsFeature', 'Update-HostStorageCache', 'Update-MpSignature', 'Update-StorageProviderCache',
        'Write-EventLog')
}
