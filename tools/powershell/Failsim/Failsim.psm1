Set-StrictMode -Version 3
Import-Module "$PSScriptRoot/../lib/core.psm1" -Verbose:$false -ErrorAction Stop
# The gateway sets the name itself. Elsewhere, the first connection replaces node-1 with its own name.
if (-not $env:FAILSIM_CHANNEL) { Set-ComputerName ($env:COMPUTERNAME -match '^node-\d+$' ? $env:COMPUTERNAME : 'node-1') }

foreach ($part in [IO.Directory]::GetFiles($PSScriptRoot, '*.ps1')) { . $part }
