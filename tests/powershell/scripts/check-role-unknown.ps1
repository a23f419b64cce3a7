# A role that does not exist.
param([string] $Role = 'mail')
trap { "UNKNOWN: $($_.FullyQualifiedErrorId)"; exit 3 }
Get-ClusterGroup -Name $Role -ErrorAction Stop

<# prints
UNKNOWN: ClusterObjectNotFound,Microsoft.FailoverClusters.PowerShell.GetClusterGroupCommand
exit 3
#>
