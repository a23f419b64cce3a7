Set-StrictMode -Version 3
Import-Module "$PSScriptRoot/../lib/core.psm1" -Verbose:$false -ErrorAction Stop
# The gateway and a sweep set the name themselves. Elsewhere, the first connection replaces node-1 with its own name.
if (-not $env:FAILSIM_CHANNEL -and -not $env:FAILSIM_SWEEP) {
    Set-ComputerName ($env:COMPUTERNAME -match '^node-\d+$' ? $env:COMPUTERNAME : 'node-1')
}

foreach ($part in [IO.Directory]::GetFiles($PSScriptRoot, '*.ps1')) { . $part }

$generated = "$PSScriptRoot/generated/cmdlets.ps1"
if (-not [IO.File]::Exists($generated)) { throw 'The generated cmdlets are missing. Build failsim first.' }
. $generated
