# Networks, and the interfaces of one node.
Get-ClusterNetwork | Format-Table
Get-ClusterNetworkInterface -Node node-2 | Format-Table

<# prints
Name      State Metric Role
----      ----- ------ ----
network-1 Up    70384  ClusterAndClient
network-2 Up    70385  ClusterAndClient
Name               Node   Network   State
----               ----   -------   -----
node-2 - network-1 node-2 network-1 Up
node-2 - network-2 node-2 network-2 Up
#>
