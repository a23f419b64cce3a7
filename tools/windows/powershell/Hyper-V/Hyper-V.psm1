Set-StrictMode -Version 3
Import-Module "$PSScriptRoot/../lib/core.psm1" -Verbose:$false -ErrorAction Stop
Import-Module "$PSScriptRoot/../Failsim" -Global -Verbose:$false -ErrorAction Stop

foreach ($part in [IO.Directory]::GetFiles($PSScriptRoot, '*.ps1')) { . $part }
