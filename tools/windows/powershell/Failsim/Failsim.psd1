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
        'Disable-NetAdapter', 'Disable-NetAdapterBinding', 'Disable-NetAdapterLso', 'Disable-NetAdapterQos',
        'Disable-NetAdapterRdma', 'Disable-NetAdapterRsc', 'Disable-NetAdapterRss', 'Disable-NetAdapterVmq',
        'Disable-NetFirewallRule', 'Disable-NetQosFlowControl', 'Disable-StorageMaintenanceMode',
        'Disable-WindowsOptionalFeature', 'Disable-WSManCredSSP', 'Disconnect-PSSession', 'Dismount-DiskImage',
        'Enable-NetAdapter', 'Enable-NetAdapterBinding', 'Enable-NetAdapterLso', 'Enable-NetAdapterQos',
        'Enable-NetAdapterRdma', 'Enable-NetAdapterRsc', 'Enable-NetAdapterRss', 'Enable-NetAdapterVmq',
        'Enable-NetFirewallRule', 'Enable-NetQosFlowControl', 'Enable-PSRemoting', 'Enable-StorageMaintenanceMode',
        'Enable-WindowsOptionalFeature', 'Enable-WSManCredSSP', 'Format-Volume', 'Get-CimAssociatedInstance',
        'Get-CimInstance', 'Get-CimSession', 'Get-ComputerInfo', 'Get-Counter', 'Get-Disk', 'Get-DiskImage',
        'Get-DnsClient', 'Get-DnsClientServerAddress', 'Get-EventLog', 'Get-HealthFault', 'Get-HgsGuardian',
        'Get-HotFix', 'Get-InitiatorPort', 'Get-IscsiConnection', 'Get-IscsiSession', 'Get-IscsiTarget',
        'Get-IscsiTargetPortal', 'Get-MpComputerStatus', 'Get-MpPreference', 'Get-MpThreatDetection', 'Get-NetAdapter',
        'Get-NetAdapterAdvancedProperty', 'Get-NetAdapterBinding', 'Get-NetAdapterLso', 'Get-NetAdapterQos',
        'Get-NetAdapterRdma', 'Get-NetAdapterRsc', 'Get-NetAdapterRss', 'Get-NetAdapterSriov', 'Get-NetAdapterVmq',
        'Get-NetConnectionProfile', 'Get-NetFirewallProfile', 'Get-NetFirewallRule', 'Get-NetIPAddress',
        'Get-NetIPConfiguration', 'Get-NetIPInterface', 'Get-NetLbfoTeam', 'Get-NetLbfoTeamMember', 'Get-NetNat',
        'Get-NetNatStaticMapping', 'Get-NetQosDcbxSetting', 'Get-NetQosFlowControl', 'Get-NetQosPolicy',
        'Get-NetQosTrafficClass', 'Get-NetRoute', 'Get-Partition', 'Get-PartitionSupportedSize', 'Get-PhysicalDisk',
        'Get-PSSession', 'Get-Service', 'Get-SmbBandwidthLimit', 'Get-SmbConnection', 'Get-SmbMultichannelConnection',
        'Get-SmbOpenFile', 'Get-SmbSession', 'Get-SmbShare', 'Get-SmbShareAccess', 'Get-StorageEnclosure',
        'Get-StorageFaultDomain', 'Get-StorageJob', 'Get-StorageNode', 'Get-StoragePool', 'Get-StorageQosFlow',
        'Get-StorageQosPolicy', 'Get-StorageScaleUnit', 'Get-StorageSubSystem', 'Get-StorageTier', 'Get-VirtualDisk',
        'Get-Volume', 'Get-WindowsFeature', 'Get-WindowsOptionalFeature', 'Get-WinEvent', 'Get-WmiObject',
        'Get-WSManCredSSP', 'Grant-SmbShareAccess', 'Initialize-Disk', 'Install-WindowsFeature', 'Invoke-CimMethod',
        'Invoke-Command', 'Invoke-WmiMethod', 'Mount-DiskImage', 'New-CimSession', 'New-CimSessionOption',
        'New-EventLog', 'New-HgsGuardian', 'New-HgsKeyProtector', 'New-NetFirewallRule', 'New-NetIPAddress',
        'New-NetLbfoTeam', 'New-NetNat', 'New-NetQosPolicy', 'New-NetQosTrafficClass', 'New-NetRoute', 'New-Partition',
        'New-PSSession', 'New-PSSessionOption', 'New-SmbShare', 'New-Volume', 'Remove-CimSession', 'Remove-HgsGuardian',
        'Remove-MpPreference', 'Remove-NetFirewallRule', 'Remove-NetIPAddress', 'Remove-NetLbfoTeam', 'Remove-NetNat',
        'Remove-NetNatStaticMapping', 'Remove-NetQosPolicy', 'Remove-NetQosTrafficClass', 'Remove-NetRoute',
        'Remove-PSSession', 'Remove-SmbShare', 'Rename-NetAdapter', 'Resize-Partition', 'Resolve-DnsName',
        'Restart-Computer', 'Restart-NetAdapter', 'Restart-Service', 'Revoke-SmbShareAccess', 'Set-CimInstance',
        'Set-Disk', 'Set-DnsClient', 'Set-DnsClientServerAddress', 'Set-NetAdapterAdvancedProperty',
        'Set-NetAdapterLso', 'Set-NetAdapterQos', 'Set-NetAdapterRdma', 'Set-NetAdapterRsc', 'Set-NetAdapterRss',
        'Set-NetAdapterVmq', 'Set-NetConnectionProfile', 'Set-NetFirewallProfile', 'Set-NetFirewallRule',
        'Set-NetIPInterface', 'Set-NetQosDcbxSetting', 'Set-Partition', 'Set-Service', 'Set-SmbBandwidthLimit',
        'Set-Volume', 'Set-WmiInstance', 'Start-Service', 'Stop-Computer', 'Stop-Service', 'Test-Connection',
        'Test-NetConnection', 'Test-WSMan', 'Uninstall-WindowsFeature', 'Update-HostStorageCache', 'Update-MpSignature',
        'Update-StorageProviderCache', 'Write-EventLog')
}
