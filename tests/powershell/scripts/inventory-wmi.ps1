# Accounts, processors and disks of a node, and what WMI has on it.
(Get-ClusterAccess | ForEach-Object { "$($_.IdentityReference) $($_.ClusterRights)" }) -join ', '
$computer = Get-CimInstance Win32_ComputerSystem -ComputerName node-2
$name = "$($computer.DNSHostName).$($computer.Domain)"
"$name has $((Get-CimInstance Win32_Processor -ComputerName $name).NumberOfCores) cores"
(Get-WmiObject Win32_LogicalDisk -Filter 'DriveType = 3').DeviceID
$group = Get-CimInstance MSCluster_Node -Namespace root/mscluster -Filter "Name = 'node-2'" |
    Get-CimAssociatedInstance -Association MSCluster_NodeToActiveGroup
"$($group.Name): $((Get-CimAssociatedInstance $group -ResultClassName MSCluster_Resource).Name)"

<# prints
Administrator Full, operator Full, reader Read
node-2.failsim.test has 16 cores
C:
shop: disk site
#>
