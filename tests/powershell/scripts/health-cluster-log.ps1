# The last move of a group, from the log.
Move-ClusterGroup shop -Node node-3 | Out-Null
$file = Get-ClusterLog -Node node-2 -Destination . -TimeSpan 5
$file.Name
$line = '^[0-9a-f]{8}\.[0-9a-f]{8}::\d{4}/\d\d/\d\d-\d\d:\d\d:\d\d\.\d{3} ' +
    '(INFO  \[RCM\] group/shop group-owner .*), epoch'
($file | Select-String $line | Select-Object -Last 1).Matches[0].Groups[1].Value

<# prints
node-2_cluster.log
INFO  [RCM] group/shop group-owner state_change_reason=Move, from=node-2, to=node-3
#>
