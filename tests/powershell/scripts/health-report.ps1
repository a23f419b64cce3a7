# A report that goes on where a part cannot be read.
$ErrorActionPreference = 'Stop'
$parts = [ordered] @{
    Nodes   = { Get-ClusterNode | Where-Object State -ne Up }
    Volumes = { Get-ClusterSharedVolume -Cluster lab | Where-Object State -ne Online }
    Roles   = { Get-ClusterGroup | Where-Object State -ne Online }
}
foreach ($part in $parts.Keys) {
    try { "${part}: $(@(& $parts[$part]).Count) in trouble" }
    catch [Microsoft.FailoverClusters.PowerShell.ClusterCmdletException] { "${part}: $($_.Exception.Message)" }
}

<# prints
Nodes: 0 in trouble
Volumes: 0 in trouble
Roles: 1 in trouble
#>
