# A role that is not online is critical.
Stop-ClusterResource site | Out-Null
$bad = Get-ClusterGroup | Where-Object { -not $_.IsCoreGroup -and $_.State -ne 0 }
if ($bad) { 'CRITICAL: ' + ($bad.ForEach({ "$_=$($_.State.ToString())" }) -join ' '); exit 2 }

<# prints
CRITICAL: old=Offline shop=PartialOnline
exit 2
#>
