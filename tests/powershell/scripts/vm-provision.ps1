# A VM is made, started and removed.
$vm = New-VM -Name build -MemoryStartupBytes 2GB -Generation 2 -ComputerName node-2
$role = Add-ClusterVirtualMachineRole -VMName build
$role.Priority = 3000
Start-VM $vm
"$role is $($role.State) on $($vm.ComputerName) with $($vm.MemoryAssigned / 1GB) GB at priority $($role.Priority)"
$vm | Stop-VM -TurnOff -Passthru | Remove-VM -Force
Get-VM build -ComputerName node-2 -ErrorAction SilentlyContinue -ErrorVariable problems
$problems.Exception.Message

<# prints
build is Online on node-2 with 2 GB at priority 3000
Hyper-V was unable to find a virtual machine with name "build".
#>
