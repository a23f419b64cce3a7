# Every kind of object, with the members that do not come from the object model (model.ps1).

# Status and nodes are answered without a quorum and may lag; a read of the clock before rules out both.
function Read-Agreed([hashtable] $Connection, [string] $Path) {
    $null = Invoke-Api $Connection GET time
    Invoke-Api $Connection GET $Path
}

function Read-Object([hashtable] $Connection, [string] $Class, [string] $Name) {
    Invoke-Api $Connection GET objects, $Class, $Name -MayBeMissing
}

function Assert-ClusterName([hashtable] $Connection, [string] $Name) {
    if ($Name -match '^[a-z0-9][\w-]{0,62}\z' -and -not (Get-RowTable $Connection ClusterNode)[$Name]) { return }
    $message = "'$Name' is not a valid DNS name for the cluster, or a node has that name."
    throw (New-Refusal ERROR_INVALID_NAME InvalidArgument $message)
}

# As on Windows, the name of the cluster is that of its core network name.
function Set-ClusterName([hashtable] $Connection, [string] $Name) {
    Assert-ClusterName $Connection $Name
    Set-Configuration $Connection 'resource/Cluster Name' ([ordered] @{ DnsName = $Name; NetBiosName = $Name })
}

Add-Kind $Clustering Cluster cluster {
    param([hashtable] $connection)
    Invoke-Api $connection GET objects, cluster
} -Owner cluster -Renames ${function:Set-ClusterName}

Add-Kind $Clustering ClusterNode node {
    param([hashtable] $connection)
    Read-Agreed $connection nodes
} -Alias {
    param([hashtable] $row)
    "node-$($row.id)", "$([WildcardPattern]::Escape($row.name)).?*"
} -Owner 'node/{0}' -Members ([ordered] @{ Id = { [string] (Get-Row $this).id } })

Add-Kind $Clustering ClusterGroup 'clustered role' {
    param([hashtable] $connection)
    Invoke-Api $connection GET objects, group -Reuse
} -Row {
    param([hashtable] $connection, [string] $name)
    Read-Object $connection group $name
} -Owner 'group/{0}' -Renames groups -Links @{
    ClusterNode = 'owner_node'; VirtualMachine = 'name'; ClusterResource = 'resources'
}

function Add-VmField([hashtable[]] $Resources) {
    foreach ($row in $Resources) {
        $row.vm = $row.type -eq 'Virtual Machine' ? $row.group : ''
        $row
    }
}

Add-Kind $Clustering ClusterResource resource {
    param([hashtable] $connection)
    Add-VmField (Invoke-Api $connection GET objects, resource -Reuse)
} -Row {
    param([hashtable] $connection, [string] $name)
    Add-VmField (Read-Object $connection resource $name)
} -Owner 'resource/{0}' -Renames resources -Links @{
    ClusterNode = 'owner_node'; ClusterGroup = 'group'; ClusterResourceType = 'type'; VirtualMachine = 'vm'
}

Add-Kind $Clustering ClusterResourceType 'resource type' {
    param([hashtable] $connection)
    Invoke-Api $connection GET objects, resource_type
}

Add-Kind $Clustering ClusterNetwork network {
    param([hashtable] $connection)
    Invoke-Api $connection GET networks
} -Alias {
    param([hashtable] $row, [int] $position)
    "Cluster Network $position"
} -Owner 'network/{0}' -Renames networks

Add-Kind $Clustering ClusterNetworkInterface 'network interface' {
    param([hashtable] $connection)
    Invoke-Api $connection GET objects, interface
} -Links @{ ClusterNode = 'node'; ClusterNetwork = 'network' }

Add-Kind $Clustering ClusterAffinityRule 'affinity rule' {
    param([hashtable] $connection)
    Invoke-Api $connection GET objects, affinity_rule
}

Add-Kind $Clustering ClusterGroupSet 'group set' {
    param([hashtable] $connection)
    Invoke-Api $connection GET objects, group_set
}

Add-Kind $Clustering ClusterDiskInfo 'available disk' {
    param([hashtable] $connection)
    Invoke-Api $connection GET objects, available_disk
}

Add-Kind $Clustering ClusterSharedVolume 'shared volume' {
    param([hashtable] $connection)
    foreach ($row in Invoke-Api $connection GET volumes) { $row + @{ label = $row.resource_name } }
} -Alias {
    param([hashtable] $row)
    , @(if ($row.label -eq (Get-Synonym 'Cluster Disk 2')) { 'Cluster Disk 2' })
} -Renames volumes -Links @{ ClusterNode = 'owner_node' } -Members ([ordered] @{
        Id               = { Get-DerivedId $this }
        State            = {
            $row = Get-Row $this
            $state = $row.is_offline ? 'Offline' : $row.state.name -eq 'Unavailable' ? 'Failed' : 'Online'
            $state -as $Types.ClusterResourceState
        }
        OwnerNode        = { Get-Related $this ClusterNode }
        SharedVolumeInfo = {
            $row = Get-Row $this
            $size, $used = [uint64] $row.capacity_bytes, [uint64] $row.used_bytes
            $free = $size - [math]::Min($size, $used)
            $partition = [pscustomobject] @{
                Name = "\\?\Volume{$($this.Id)}\"; FileSystem = 'CSVFS'; Size = $size
                UsedSpace = $used; FreeSpace = [uint64] $free; PercentFree = [float] (100 * $free / $size)
                DriveLetter = ''; HasDriveLetter = $false; IsFormatted = $true; IsNtfs = $false; IsCompressed = $false
                IsDirty = 'Unknown'; PartitionNumber = [uint32] 1; DriveLetterMask = [uint32] 0
            }
            $faultStates = @{ Unavailable = 'NoAccess'; ActiveVolumeRedirected = 'NoDirectIO' }
            , @([pscustomobject] @{
                    FriendlyVolumeName = "$($Constants.VolumesRoot)\$($row.name)"; Partition = $partition
                    PartitionNumber = [uint32] 1; VolumeOffset = [uint64] 1MB
                    FaultState = $faultStates[$row.state.name] ?? 'NoFaults'
                    MaintenanceMode = $row.is_in_maintenance; RedirectedAccess = $row.state.name -eq 'ActiveRedirected'
                })
        }
    })

$Heartbeats = @{ OK = 'OkApplicationsHealthy'; ApplicationCritical = 'OkApplicationsCritical' }
# Scripts pass the CimSession of an object on to the next cmdlet.
$OfHyperV = [ordered] @{
    CimSession = {
        [Failsim.Session]::new() | Add-Member ComputerName $this.ComputerName -PassThru |
            Add-Member ScriptMethod ToString { "CimSession: $($this.ComputerName)" } -Force -PassThru
    }
}
$OfVm = $OfHyperV + [ordered] @{
    VMName       = { $row = $Origins.GetOrCreateValue($this).Row; $row['label'] ?? $row.name }
    ComputerName = { (Get-Row $this).owner_node }
}

Add-Kind $HyperV VirtualMachine 'virtual machine' {
    param([hashtable] $connection)
    Invoke-Api $connection GET vms -Reuse
} -Row {
    param([hashtable] $connection, [string] $name)
    Read-Object $connection vm $name
} -Guids @{ Id = 'vm_id'; VMId = 'vm_id' } -Links @{
    ClusterNode = 'owner_node'; ClusterGroup = 'name'
} -Members ($OfVm + [ordered] @{
        Heartbeat               = {
            $row = Get-Row $this
            if ($row.assigned_memory_bytes) { $Heartbeats[$row.heartbeat.name] ?? $row.heartbeat.name }
        }
        Uptime                  = { Get-TimeRunning $this }
        MemoryDemand            = { $this.MemoryAssigned }  # A guest uses all the memory that it has.
        IntegrationServicesVersion = { [version] (Get-Hardware $this).integration_version }
        VMIntegrationService    = { , [psobject[]] @(Get-Part $this VMIntegrationComponent) }
        ConfigurationLocation   = { $this.Path }
        CheckpointFileLocation  = { $this.SnapshotFileLocation }
        ParentCheckpointId      = { $this.ParentSnapshotId }
        ParentCheckpointName    = { $this.ParentSnapshotName }
        MemoryStatus            = { $this.DynamicMemoryEnabled -and $this.State -eq 'Running' ? 'OK' : '' }
        NetworkAdapters         = { , [psobject[]] @(Get-Part $this VMNetworkAdapter) }
        HardDrives              = { , [psobject[]] @(Get-Part $this HardDiskDrive) }
        Groups                  = {
            $node = Get-Related $this ClusterNode
            , @(foreach ($group in Get-VmGroupObject $node) {
                    if ($this.Id -in (Get-VmGroupMemberId $node $group.Id)) { $group }
                })
        }
        FloppyDrive             = { Get-Part $this VMFloppyDiskDrive }
        ComPort1                = { @(Get-Part $this VMComPort)[0] }
        ComPort2                = { @(Get-Part $this VMComPort)[1] }
        DVDDrives               = { , [psobject[]] @(Get-Part $this DvdDrive) }
    })

Add-Kind $HyperV VMSwitch 'virtual switch' {
    param([hashtable] $connection)
    foreach ($row in Invoke-Api $connection GET objects, switch) {
        $row.label, $row.name = $row.name, "$($row.node)/$($row.name)"
        $row
    }
} -Links @{ ClusterNode = 'node' } -Members ($OfHyperV + [ordered] @{
        NetAdapterInterfaceGuid = {
            , [guid[]] @(Failsim\Get-NetAdapter -ComputerName $this |
                Where-Object InterfaceDescription -In $this.NetAdapterInterfaceDescriptions |
                ForEach-Object InterfaceGuid)
        }
        ComputerName = { (Get-Row $this).node }
        Extensions   = { , [psobject[]] @(Get-SwitchExtension $this) }
    })
$Kinds.VMSwitch.Aliases = @{
    DefaultQueueVmmqEnabled = 'DefaultQueueVmmqEnabledRequested'
    DefaultQueueVrssEnabled = 'DefaultQueueVrssEnabledRequested'
}

Add-Kind $HyperV VMHost host {
    param([hashtable] $connection)
    Invoke-Api $connection GET objects, vm_host
} -Links @{ ClusterNode = 'name' } -Members ($OfHyperV + [ordered] @{
        SecureBootTemplates          = {
            , @(foreach ($name in $Constants.BootTemplates.Keys | Sort-Object) {
                    [pscustomobject] @{ Name = $name; Id = [guid] $Constants.BootTemplates[$name] }
                })
        }
        InternalNetworkAdapters      = { , @(Hyper-V\Get-VMNetworkAdapter -ManagementOS -ComputerName $this) }
        ExternalNetworkAdapters      = {
            , @(Hyper-V\Get-VMSwitch -SwitchType External -ComputerName $this | ForEach-Object {
                    [pscustomobject] @{
                        Name = "${_}_External"; SwitchName = $_.Name; SwitchId = $_.Id; IsExternalAdapter = $true
                        ComputerName = $_.ComputerName
                    }
                })
        }
        ResourceMeteringSaveInterval = {
            [timespan] (Get-Record $this VMHostSetting Metering).fields.Interval
        }
    })
