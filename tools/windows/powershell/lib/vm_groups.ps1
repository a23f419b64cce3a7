# Reads the VM groups of a node. A group is a record whose name is its GUID. Each membership is a record, too,
# so that concurrent changes do not overwrite each other. As on a host without a shared configuration store, a group
# shows only the VMs that are on its node.

function Get-VmGroupMemberId([object] $Node, [guid] $Group) {
    foreach ($id in Get-RecordName $Node VMGroupMember "$Group/") { [guid] $id }
}

# $List returns the possible members on a node.
function Select-VmGroupMember([psobject] $Group, [scriptblock] $List) {
    $node = Find-Computer $Group.ComputerName
    , @(& $List $node | Where-Object Id -In @(Get-VmGroupMemberId $node $Group.Id))
}

function Get-VmGroupObject([object] $Node) {
    foreach ($stored in Get-RecordObject $Node VMGroup) {
        $group = [pscustomobject] @{
            PSTypeName = "$HyperV.VMGroup"; Name = $stored.Label; InstanceId = [guid] $stored.Name
            Id = [guid] $stored.Name; GroupType = $stored.GroupType; ComputerName = $Node.Name
        }
        $members = $group.PSObject.Members
        $members.Add([psscriptproperty]::new('VMMembers', {
                Select-VmGroupMember $this { param([object] $node) Get-Registered $node VirtualMachine }
            }))
        $members.Add([psscriptproperty]::new('VMGroupMembers', {
                Select-VmGroupMember $this { param([object] $node) Get-VmGroupObject $node }
            }))
        $members.Add([psscriptmethod]::new('ToString', { $this.Name }))
        $group
    }
}
