# Private code that the three modules share. Loading it does not contact a cluster.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'
$WhatIfPreference, $ConfirmPreference, $VerbosePreference = $false, 'High', 'SilentlyContinue'

# Otherwise, PowerShell would analyse every module on PSModulePath to find the first cmdlet of this one.
Import-Module "$PSHOME/Modules/Microsoft.PowerShell.Utility" -Global

foreach ($part in 'types', 'asked', 'errors', 'commands', 'channel', 'connection', 'requests', 'properties',
    'configuration', 'model', 'objects', 'paths', 'hardware', 'virtual_disks', 'switch_extensions', 'kinds', 'parts',
    'views', 'release', 'targets', 'nodes', 'power', 'events', 'records', 'vm_groups', 'windows_errors', 'origin',
    'manager', 'file_records', 'mocks') {
    . "$PSScriptRoot/$part.ps1"
}

# A session of host/ has its own handler for missing commands.
if ($env:FAILSIM_MISSING -and -not $ExecutionContext.InvokeCommand.CommandNotFoundAction) {
    Import-Module "$PSScriptRoot/../FailsimRun" -Global
}

Export-ModuleMember -Function * -Variable Constants, LargestBatch, StoredProperties
