# Prepares a session of PowerShell remoting, which remoting.pssc configures, like the session of a job.
& "$PSScriptRoot/process.ps1"
Import-Module "$PSScriptRoot/../FailoverClusters", "$PSScriptRoot/../Hyper-V", "$PSScriptRoot/../ClusterAwareUpdating",
    "$PSScriptRoot/windows.psm1" -Global
