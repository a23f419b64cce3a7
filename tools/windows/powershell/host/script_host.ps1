# A PowerShell process that is kept warm for the runs of a sweep's script (tools/windows/gateway/script).
. "$PSScriptRoot/startup.ps1"
& "$PSScriptRoot/mutex.ps1"
$env:TMPDIR = $env:TEMP
# PowerShell remembers the types that a file names, so this file is read only after they have been replaced.
. "$PSScriptRoot/script_runs.ps1"
