# Cmdlets for which the cluster has no data.

Add-RefusingCommand $ExecutionContext.SessionState.Module @{
    'VMs have no virtual disks' = 'Get-VHD', 'New-VHD', 'Get-VMHardDiskDrive', 'Add-VMHardDiskDrive'
    'VMs have no checkpoints' = 'Restore-VMSnapshot'
    'a VM keeps the name and the memory that it was made with' = 'Set-VM'
    'VMs have no processors, firmware or integration services' =
        'Set-VMProcessor', 'Get-VMFirmware', 'Get-VMIntegrationService'
    'a VM has one network adapter, whose only setting is its switch' =
        'Add-VMNetworkAdapter', 'Remove-VMNetworkAdapter', 'Set-VMNetworkAdapter', 'Get-VMNetworkAdapterVlan'
}
