# Roles for a spreadsheet: states and nodes are words.
Get-ClusterGroup -Cluster lab | ? GroupType -eq VirtualMachine | select Name, OwnerNode, State, Priority |
    ConvertTo-Csv -NoTypeInformation

<# prints
"Name","OwnerNode","State","Priority"
"db","node-1","Online","2000"
"old","node-3","Offline","2000"
"web","node-1","Online","2000"
#>
