# Records the missing commands of a sweep's run, and loads its mocks, in a runspace that host/ has not prepared: that of
# a swept command, a job or a remoting session. tools/analysis/sweep/overrides and lib/core.psm1 import this module.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'
$WhatIfPreference, $ConfirmPreference, $VerbosePreference = $false, 'High', 'SilentlyContinue'

Import-Module "$PSHOME/Modules/Microsoft.PowerShell.Utility" -Global
foreach ($part in 'asked', 'channel', 'mocks') { . "$PSScriptRoot/../lib/$part.ps1" }

$ExecutionContext.InvokeCommand.CommandNotFoundAction ??= {
    param([string] $commandName, [Management.Automation.CommandLookupEventArgs] $lookup)
    Resolve-MissingCommand $lookup
}
Register-EngineEvent PowerShell.Exiting -SupportEvent -Action { FailsimRun\Add-MissingFromError $global:Error }
Import-Mock

Export-ModuleMember -Function Add-MissingFromError
