# The VMs of all nodes.
Import-Module Hyper-V
$table = Get-VM -ComputerName (Get-ClusterNode) | Sort-Object Name | Out-String -Stream
$table -replace '\d\d:[\d:.]+', 'TIME' -replace ' +', ' '

<# prints
Name State CPUUsage(%) MemoryAssigned(M) Uptime Status Version
---- ----- ----------- ----------------- ------ ------ -------
db Running 0 16 TIME Operating normally 9.0
old Off 0 0 TIME Operating normally 9.0
web Running 0 16 TIME Operating normally 9.0
#>
