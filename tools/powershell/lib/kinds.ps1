# Every kind of object: what the interface tells, under the names and types of Windows.

$OfCluster = [ordered] @{ Cluster = { Get-Related $this Cluster }; Id = { Get-DerivedId $this } }

# Status and nodes are answered without a quorum and may lag; a read of the clock before rules out both.
function Read-Agreed([hashtable] $Connection, [string] $Path) {
    $null = Invoke-Api $Connection GET time
    Invoke-Api $Connection GET $Path
}

Add-Kind $Clustering Cluster cluster { @{ name = (Read-Agreed $args[0] status).cluster } } -Owner cluster `
    -Members ([ordered] @{ Id = $OfCluster.Id })

Add-Kind $Clustering ClusterNode node { Read-Agreed $args[0] nodes } -Owner 'node/{0}' -Members ([ordered] @{
        Cluster           = $OfCluster.Cluster
        Id                = { [string] (Get-Row $this).id }
        State             = { (Get-Row $this).state.value -as $Types.ClusterNodeState }
        DrainStatus       = { (Get-Setting $this NodeDrainStatus) -as $Types.ClusterNodeDrainStatus }
        StatusInformation = { (Get-Row $this).status_information.value -as $Types.ClusterNodeStatusInformation }
    })

Add-Kind $Clustering ClusterGroup 'clustered role' { Invoke-Api $args[0] GET groups } -Owner 'group/{0}' `
    -Links @{ ClusterNode = 'owner_node'; VirtualMachine = 'name' } -Members ($OfCluster + [ordered] @{
        OwnerNode   = { Get-Related $this ClusterNode }
        State       = { (Get-Row $this).state.value -as $Types.ClusterGroupState }
        GroupType   = { ((Get-Row $this).has_vm ? 'VirtualMachine' : 'Unknown') -as $Types.GroupType }
        IsCoreGroup = { $false }
    })

Add-Kind $Clustering ClusterResource resource {
    foreach ($row in Invoke-Api $args[0] GET resources) {
        $row.vm = $row.type -eq 'Virtual Machine' ? $row.group : ''
        $row
    }
} -Owner 'resource/{0}' -Links @{
    ClusterNode = 'owner_node'; ClusterGroup = 'group'; ClusterResourceType = 'type'; VirtualMachine = 'vm'
} -Members ($OfCluster + [ordered] @{
        State          = { (Get-Row $this).state.value -as $Types.ClusterResourceState }
        OwnerGroup     = { Get-Related $this ClusterGroup }
        OwnerNode      = { Get-Related $this ClusterNode }
        ResourceType   = { Get-Related $this ClusterResourceType }
        IsCoreResource = { $false }
    })

Add-Kind $Clustering ClusterResourceType 'resource type' {
    foreach ($name in 'Generic Application', 'Virtual Machine', 'Virtual Machine Configuration') { @{ name = $name } }
} -Members ([ordered] @{ DisplayName = { $this.Name } })

# Every network carries everything, in the subnet of the nodes (docs/networks.md).
Add-Kind $Clustering ClusterNetwork network { Invoke-Api $args[0] GET networks } -Members ($OfCluster + [ordered] @{
        State       = { (Get-Row $this).state.value -as $Types.ClusterNetworkState }
        Role        = { $Types.ClusterNetworkRole::ClusterAndClient }
        Address     = { @(Get-Related $this ClusterNetworkInterface)[0].Address -replace '\d+$', '0' }
        AddressMask = { '255.255.255.0' }
    })

Add-Kind $Clustering ClusterNetworkInterface 'network interface' {
    foreach ($network in (Get-RowTable $args[0] ClusterNetwork).Values) {
        foreach ($row in $network.interfaces) { $row + @{ name = "$($row.node) - $($network.name)"; network = $network.name } }
    }
} -Links @{ ClusterNode = 'node'; ClusterNetwork = 'network' } -Members ($OfCluster + [ordered] @{
        Node    = { Get-Related $this ClusterNode }
        Network = { Get-Related $this ClusterNetwork }
        State   = { (Get-Row $this).state.value -as $Types.ClusterNetworkInterfaceState }
        Address = { (Get-Row $this.Node).address }
    })

Add-Kind $Clustering ClusterWitness witness {
    $witness = (Read-Agreed $args[0] quorum).witness
    if ($witness) { $witness + @{ label = $witness.name -eq 'disk-witness' ? 'Cluster Disk 1' : 'File Share Witness' } }
} -Members ([ordered] @{
        State        = { ((Get-Row $this).is_present ? 'Online' : 'Failed') -as $Types.ClusterResourceState }
        ResourceType = { (Get-Row $this).name -eq 'disk-witness' ? 'Physical Disk' : $this.Name }
    })

$VmStates = @{
    TurnedOff = 'Off'; TurningOn = 'Starting'; Restoring = 'Starting'
    TurningOff = 'Stopping'; MergingDrives = 'Stopping'; DeleteMachine = 'Stopping'
}
$OfVm = [ordered] @{
    VMName       = { (Get-Origin $this).Row.name }
    ComputerName = { (Get-Row $this).owner_node }
}

Add-Kind $HyperV VirtualMachine 'virtual machine' { Invoke-Api $args[0] GET vms } -Guids @{ Id = 'vm_id'; VMId = 'vm_id' } `
    -Links @{ ClusterNode = 'owner_node'; ClusterGroup = 'name'; VMNetworkAdapter = 'name' } -Members ($OfVm + [ordered] @{
        State                = { $word = (Get-Row $this).state.name; ($VmStates[$word] ?? $word) -as $Types.VMState }
        Status               = {
            (Get-Row $this).migration_state.value -in 1..3 ? 'Migrating virtual machine' : 'Operating normally'
        }
        MemoryStartup        = { (Get-Row $this).memory_bytes }
        MemoryAssigned       = { "$($this.State)" -in 'Off', 'Saved' ? 0L : $this.MemoryStartup }
        DynamicMemoryEnabled = { $false }
        IsClustered          = { $true }
        Version              = { "$(Get-Setting $this ConfigurationVersion 'vm/{0}').0" }
        Path                 = { Get-Setting $this VmStoreRootPath 'vm/{0}' }
        NetworkAdapters      = { , [psobject[]] @(Get-Related $this VMNetworkAdapter) }
    })

Add-Kind $HyperV VMNetworkAdapter 'network adapter' {
    foreach ($row in (Get-RowTable $args[0] VirtualMachine).get_Values()) { $row + @{ label = 'Network Adapter' } }
} -Guids @{ VMId = 'vm_id' } -Links @{ VirtualMachine = 'name' } -Members ($OfVm + [ordered] @{
        SwitchName = { Get-Setting $this VirtualSwitch 'vm/{0}' }
        Connected  = { [bool] $this.SwitchName }
    })

Add-Kind $HyperV VMSwitch 'virtual switch' {
    foreach ($node in (Get-RowTable $args[0] ClusterNode).Keys) {
        foreach ($name in (Get-PropertyValue $args[0] "node/$node" VirtualSwitches)) {
            @{ name = "$node/$name"; label = $name; node = $node }
        }
    }
} -Links @{ ClusterNode = 'node' } -Members ([ordered] @{ Id = $OfCluster.Id; ComputerName = { (Get-Row $this).node } })

Add-Kind $HyperV VMHost host $Kinds.ClusterNode.Rows -Links @{ ClusterNode = 'name' } -Members ([ordered] @{
        ComputerName                    = { $this.Name }
        MemoryCapacity                  = { (Get-Row $this).memory_bytes }
        VirtualMachineMigrationEnabled  = { [bool] (Get-Setting $this EnableVirtualSystemMigration 'node/{0}') }
        MaximumVirtualMachineMigrations = { Get-Setting $this MaximumParallelMigrations cluster }
    })
