# Networks, and the interfaces of one node.
Get-ClusterNetwork | Format-Table
Get-ClusterNetworkInterface -Node node-2 | Format-Table

<# prints
Name      State Role
----      ----- ----
network-1 Up    ClusterAndClient
network-2 Up    ClusterAndClient
Name               Node   Network   State
----               ----   -------   -----
node-2 - network-1 node-2 network-1 Up
node-2 - network-2 node-2 network-2 Up
#>
