# A resource that may not restart takes its group elsewhere.
$site = Get-ClusterResource site
$before, $site.RestartThreshold = $site.RestartThreshold, 0
$site | Test-ClusterResourceFailure | Out-Null
while ($site.OwnerNode -eq 'node-2' -or $site.State -ne 'Online') { Start-Sleep -Milliseconds 200 }
$site.RestartThreshold = $before
"$($site.OwnerGroup) is $($site.OwnerGroup.State) on $($site.OwnerNode)"

<# prints
shop is Online on node-3
#>
