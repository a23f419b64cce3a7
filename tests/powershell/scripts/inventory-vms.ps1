# The VMs of all nodes.
Import-Module Hyper-V
Get-VM -ComputerName (Get-ClusterNode) | Sort-Object Name

<# prints
Name State   MemoryAssigned(M) Status             Version
---- -----   ----------------- ------             -------
db   Running 16                Operating normally 9.0
old  Off     0                 Operating normally 9.0
web  Running 16                Operating normally 9.0
#>
