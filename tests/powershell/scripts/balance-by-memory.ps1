# A VM goes from the fullest node to the emptiest.
$loads = Get-ClusterNode | Select-Object Name, @{
    n = 'Free'; e = { (Get-WmiObject Win32_OperatingSystem -ComputerName $_.Name).FreePhysicalMemory }
} | Sort-Object Free, Name
Get-VM -ComputerName $loads[0].Name | Select-Object -First 1 |
    Move-ClusterVirtualMachineRole -Node $loads[-1].Name -MigrationType Live

<# prints
Name OwnerNode State
---- --------- -----
db   node-3    Online
#>
