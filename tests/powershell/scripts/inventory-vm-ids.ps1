# From a resource to its VM and back, by the VM's id.
foreach ($resource in Get-ClusterResource | Where-Object { $_.ResourceType -eq 'virtual machine' }) {
    $id = ($resource | Get-ClusterParameter -Name VmID).Value
    $vm = Get-VM -Id $id -ComputerName $resource.OwnerNode
    '{0} / {1} / {2}' -f $vm.VMName, (Get-ClusterGroup -VMId $vm.Id.Guid), (Get-ClusterResource -VMId $id)
}

<# prints
db / db / Virtual Machine db
old / old / Virtual Machine old
web / web / Virtual Machine web
#>
