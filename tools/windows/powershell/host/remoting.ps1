# Prepares a session of PowerShell remoting, which remoting.pssc configures, like the session of a job.
if (-not $env:FAILSIM_DRIVE) { & "$PSScriptRoot/process.ps1" }  # Each runspace of a pool runs this file.
Import-Module "$PSScriptRoot/../FailoverClusters", "$PSScriptRoot/../Hyper-V", "$PSScriptRoot/../ClusterAwareUpdating",
    "$PSScriptRoot/windows.psm1" -Global
windows\Import-Mock
