# Low-level discovery for Zabbix, from WMI.
$groups = gwmi -Namespace root\MSCluster -Class MSCluster_ResourceGroup -Filter "OwnerNode = '$env:COMPUTERNAME'"
@{ data = @($groups | ForEach-Object { [ordered] @{ '{#ROLE}' = $_.Name; '{#STATE}' = $_.State } }) } |
    ConvertTo-Json -Compress

<# prints
{"data":[{"{#ROLE}":"db","{#STATE}":0},{"{#ROLE}":"web","{#STATE}":0},`
{"{#ROLE}":"Available Storage","{#STATE}":1},{"{#ROLE}":"Cluster Group","{#STATE}":0}]}
#>
