@{
    Description       = 'Cluster-Aware Updating for a failsim cluster'
    RootModule        = 'ClusterAwareUpdating.psm1'
    ModuleVersion     = '2.0.0.0'
    PowerShellVersion = '7.5'
    CmdletsToExport   = @()
    AliasesToExport   = @()
    FunctionsToExport = @('Get-CauReport', 'Get-CauRun', 'Invoke-CauRun', 'Invoke-CauScan', 'Stop-CauRun')
}
