# Whether this is a node of a cluster at all.
if (-not (Get-Module -ListAvailable FailoverClusters)) { throw 'no module' }
if (-not (Get-Command Get-ClusterNode -Module FailoverClusters -ErrorAction SilentlyContinue)) { throw 'no cmdlet' }
if (Get-Cluster -Name elsewhere -ErrorAction SilentlyContinue) { throw 'a cluster too many' }
"$env:COMPUTERNAME of $(Get-Cluster): $((Get-Service ClusSvc).Status)"

<# prints
node-1 of lab: Running
#>
