@{
    Description       = 'Replacements for the Windows cmdlets that cluster scripts use'
    RootModule        = 'Failsim.psm1'
    ModuleVersion     = '1.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @('gcim', 'gwmi')
    FunctionsToExport = @(
        'Get-CimAssociatedInstance', 'Get-CimInstance', 'Get-ComputerInfo', 'Get-Counter', 'Get-Disk', 'Get-HotFix',
        'Get-NetAdapter', 'Get-NetIPAddress', 'Get-Partition', 'Get-Service', 'Get-SmbShare', 'Get-Volume',
        'Get-WindowsFeature', 'Get-WindowsOptionalFeature', 'Get-WinEvent', 'Get-WmiObject', 'Install-WindowsFeature',
        'Invoke-CimMethod', 'Invoke-Command', 'New-CimSession', 'New-CimSessionOption', 'New-PSSession',
        'Remove-CimSession', 'Remove-PSSession', 'Restart-Computer', 'Restart-Service', 'Start-Service',
        'Stop-Computer', 'Stop-Service', 'Test-Connection', 'Test-NetConnection', 'Test-WSMan')
}
