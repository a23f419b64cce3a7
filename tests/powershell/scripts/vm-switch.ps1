# A VM moves only to a node that has its switch.
New-VMSwitch -Name Backup -ComputerName node-1, node-2 | Out-Null
Get-VM db | Get-VMNetworkAdapter | Connect-VMNetworkAdapter -SwitchName Backup
(Get-VM db).NetworkAdapters[0].SwitchName
foreach ($node in 'node-3', 'node-2') {
    Move-ClusterVirtualMachineRole db $node 2>$null | Out-Null
    "${node}: $?"
}
Disconnect-VMNetworkAdapter -VMName db -ComputerName node-2
Get-VMSwitch -ComputerName (Get-ClusterNode) | Remove-VMSwitch -Force
"$(@(Get-VMSwitch).Count) switches, connected: $((Get-VMNetworkAdapter db -ComputerName node-2).Connected)"

<# prints
Backup
node-3: False
node-2: True
0 switches, connected: False
#>
