# `failsim powershell` uses this folder too, but has no run.
if ($env:FAILSIM_MISSING) { Import-Module FailsimRun -Global -Verbose:$false }
