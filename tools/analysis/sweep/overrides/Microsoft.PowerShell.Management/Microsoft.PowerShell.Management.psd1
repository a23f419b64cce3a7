# In a sweep, PowerShell finds this manifest before its own one of the same name. It loads the same assembly, but leaves
# out the cmdlets that the module Failsim replaces. Restart-Computer and Stop-Computer would otherwise act on this
# machine.
@{
    ModuleVersion     = '7.0.0.0'
    NestedModules     = 'Microsoft.PowerShell.Commands.Management.dll'
    ScriptsToProcess  = 'run.ps1'
    FunctionsToExport = @()
    AliasesToExport   = @('gcb', 'gtz', 'scb')
    CmdletsToExport   = @(
        'Add-Content', 'Clear-Content', 'Clear-Item', 'Clear-ItemProperty', 'Convert-Path', 'Copy-Item',
        'Copy-ItemProperty', 'Debug-Process', 'Get-ChildItem', 'Get-Clipboard', 'Get-Content', 'Get-Item',
        'Get-ItemProperty', 'Get-ItemPropertyValue', 'Get-Location', 'Get-PSDrive', 'Get-PSProvider', 'Get-Process',
        'Get-TimeZone', 'Invoke-Item', 'Join-Path', 'Move-Item', 'Move-ItemProperty', 'New-Item', 'New-ItemProperty',
        'New-PSDrive', 'Pop-Location', 'Push-Location', 'Remove-Item', 'Remove-ItemProperty', 'Remove-PSDrive',
        'Rename-Item', 'Rename-ItemProperty', 'Resolve-Path', 'Set-Clipboard', 'Set-Content', 'Set-Item',
        'Set-ItemProperty', 'Set-Location', 'Split-Path', 'Start-Process', 'Stop-Process', 'Test-Path', 'Wait-Process')
}
