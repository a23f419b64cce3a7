Set-StrictMode -Version 3
Import-Module "$PSScriptRoot/../lib/core.psm1" -Verbose:$false -ErrorAction Stop
if ($env:COMPUTERNAME -notmatch '^node-\d+$') { $env:COMPUTERNAME = 'node-1' }

foreach ($part in [IO.Directory]::GetFiles($PSScriptRoot, '*.ps1')) { . $part }
