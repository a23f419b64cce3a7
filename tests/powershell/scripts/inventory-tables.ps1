# The default columns of the cluster's objects.
#Requires -Modules FailoverClusters
Get-Cluster | Format-Table
Get-ClusterNode | Format-Table
Get-ClusterGroup | Format-Table
Get-ClusterGroup shop | Get-ClusterResource | Format-Table

<# prints
Name
----
lab
Name   State Type
----   ----- ----
node-1 Up    Node
node-2 Up    Node
node-3 Up    Node
Name              OwnerNode State
----              --------- -----
Available Storage node-1    Offline
Cluster Group     node-1    Online
db                node-1    Online
old               node-3    Offline
shop              node-2    Online
web               node-1    Online
Name State  OwnerGroup ResourceType
---- -----  ---------- ------------
disk Online shop       Generic Application
site Online shop       Generic Application
#>
