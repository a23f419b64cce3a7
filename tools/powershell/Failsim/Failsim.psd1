@{
    Description       = 'Replacements for the Windows cmdlets that cluster scripts use'
    RootModule        = 'Failsim.psm1'
    ModuleVersion     = '1.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @('gcim', 'gwmi')
    FunctionsToExport = @(
        'Get-CimAssociatedInstance', 'Get-CimInstance', 'Get-ComputerInfo', 'Get-Disk', 'Get-NetAdapter',
        'Get-NetIPAddress', 'Get-Service', 'Get-Volume', 'Get-WinEvent', 'Get-WindowsFeature',
        'Get-WindowsOptionalFeature', 'Get-WmiObject', 'Invoke-CimMethod', 'Invoke-Command', 'New-CimSession',
        'New-PSSession', 'Remove-CimSession', 'Remove-PSSession', 'Restart-Computer', 'Restart-Service',
        'Start-Service', 'Stop-Service', 'Test-Connection', 'Test-NetConnection', 'Test-WSMan')
}
