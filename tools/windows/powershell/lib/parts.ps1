# The parts of a VM: adapters, drives, checkpoints and so on. Each object is a snapshot from when it was requested.

# $Read selects the entries of the parts from the hardware. $Class is the kind whose properties they have in the model.
function Add-Part([string] $Name, [string] $Noun, [scriptblock] $Read, [string] $Class = $Name,
    [hashtable] $Guids = @{}, [Collections.Specialized.OrderedDictionary] $Members = [ordered] @{}) {
    Add-Kind $HyperV $Name $Noun {
        param([hashtable] $connection)
        (Get-RowTable $connection VirtualMachine).get_Values()
    } -Row {
        param([hashtable] $connection, [string] $name)
        Find-Row $connection VirtualMachine $name
    } -Guids (@{ VMId = 'vm_id' } + $Guids) -Links @{ VirtualMachine = 'name' } -Members ($OfVm + $Members)
    $Kinds[$Name].Parts, $Kinds[$Name].Class = $Read, $Class
}

function Get-Part([object] $Machine, [string] $Kind) {
    $origin = $Origins.GetOrCreateValue($Machine)
    # A checkpoint has its own drives.
    $hardware = $origin.Kind -eq 'VMSnapshot' -and $Kind -like '*Drive' ? $origin.Entry : (Get-Hardware $Machine)
    foreach ($entry in & $Kinds[$Kind].Parts $hardware) {
        $part = New-ClusterObject $origin.Connection $Kind $origin.Row $entry
        $NameField.SetValue($part, [string] ($entry['name'] ?? $Kind.Substring('VM'.Length)))
        if ($origin['LastHardware']) { (Get-Origin $part).LastHardware = $origin.LastHardware }
        $part
    }
}

# Returns the current entry of an adapter, or the last one if the adapter has been removed.
function Get-AdapterEntry([object] $Adapter) {
    $entry = $Origins.GetOrCreateValue($Adapter).Entry
    foreach ($now in (Get-Hardware $Adapter).adapters) { if ($now.slot -eq $entry.slot) { return $now } }
    $entry
}

function Get-VlanSetting([object] $Adapter) {
    $entry = Get-AdapterEntry $Adapter
    [pscustomobject] @{
        OperationMode     = ($entry.allowed_vlan_id_list ? 'Trunk' : $entry.vlan ? 'Access' : 'Untagged') -as
            $Types.VMNetworkAdapterVlanMode
        AccessVlanId      = [int] $entry.vlan
        NativeVlanId      = [int] $entry.native_vlan_id
        AllowedVlanIdList = @(foreach ($range in [regex]::Matches($entry.allowed_vlan_id_list, '\d{1,4}(-\d{1,4})?')) {
                $ends = [int[]] $range.Value.Split('-')
                $ends[0]..$ends[-1]
            })
        AllowedVlanIdListString = $entry.allowed_vlan_id_list
        ComputerName      = $Adapter.ComputerName
    }
}

# Returns the drives and adapters of a VM in their boot order. $Keys holds those that come first, and with a minus
# sign those that are left out.
function Get-BootDevice([object] $Machine, [string[]] $Keys) {
    $devices = [ordered] @{}
    foreach ($kind in 'HardDiskDrive', 'DvdDrive', 'VMNetworkAdapter') {
        foreach ($device in Get-Part $Machine $kind) { $devices[(Get-BootKey $device)] = $device }
    }
    foreach ($key in $Keys + $devices.Keys | Select-Object -Unique) {
        if ($devices.Contains($key) -and "-$key" -notin $Keys) { $devices[$key] }
    }
}

function Get-BootKey([object] $Device) {
    if ($Device -is $Types.VMNetworkAdapter) { return "Adapter-$((Get-Origin $Device).Entry.slot)" }
    "$($Device.ControllerType)-$($Device.ControllerNumber)-$($Device.ControllerLocation)"
}

Add-Part VMNetworkAdapter 'network adapter' { param([hashtable] $hardware) $hardware.adapters } -Members ([ordered] @{
        SwitchName  = { (Get-AdapterEntry $this).switch }
        Connected   = { (Get-AdapterEntry $this).is_connected }
        IPAddresses = { , [string[]] (Get-Origin $this).Entry.addresses }
        StatusDescription = { , @($this.Status.ToUpperInvariant()) }
        PoolName    = { $this.ResourcePoolName }
        IsSynthetic = { -not $this.IsLegacy }
        VrssEnabled = { $this.VrssEnabledRequested -and $this.Status -eq 'Ok' }
        VmmqEnabled = { $this.VmmqEnabledRequested -and $this.VmqUsage }
        VlanSetting = { Get-VlanSetting $this }
        BandwidthSetting = {
            if (-not ($this.MaximumBandwidth + $this.MinimumBandwidthAbsolute + $this.MinimumBandwidthWeight)) {
                return
            }
            $this | Select-Object MaximumBandwidth, MinimumBandwidthAbsolute, MinimumBandwidthWeight
        }
    })
$OfDrive = [ordered] @{ PoolName = { $this.ResourcePoolName } }
Add-Part HardDiskDrive 'hard disk drive' {
    param([hashtable] $hardware)
    $hardware.drives.Where({ -not $_.is_dvd })
} -Members $OfDrive
Add-Part DvdDrive 'DVD drive' {
    param([hashtable] $hardware)
    $hardware.drives.Where({ $_.is_dvd })
} -Class HardDiskDrive -Members ($OfDrive + @{ DvdMediaType = { $this.Path ? 'ISO' : 'None' } })
Add-Part VMSnapshot checkpoint {
    param([hashtable] $hardware)
    $hardware.checkpoints
} -Guids @{ Id = 'id'; ParentSnapshotId = 'parent' } -Members ([ordered] @{
        Path                 = { (Get-Related $this VirtualMachine).SnapshotFileLocation }
        HardDrives           = { , [psobject[]] @(Get-Part $this HardDiskDrive) }
        DVDDrives            = { , [psobject[]] @(Get-Part $this DvdDrive) }
        IsClustered          = { (Get-Row $this).is_clustered }
        ParentCheckpointId   = { $this.ParentSnapshotId }
        ParentCheckpointName = { $this.ParentSnapshotName }
    })
Add-Part VMProcessor processor { param([hashtable] $hardware) $hardware.processor }
Add-Part VMSecurity 'security setting' { param([hashtable] $hardware) $hardware.security }
Add-Part VMMemory memory { param([hashtable] $hardware) $hardware.memory }
Add-Part VMIntegrationComponent 'integration service' {
    param([hashtable] $hardware)
    $hardware.integration_services
} -Members ([ordered] @{
        OperationalStatus = { , @($this.PrimaryOperationalStatus) }
        StatusDescription = { , @($this.PrimaryStatusDescription) }
    })
Add-Part VMFirmware firmware {
    param([hashtable] $hardware)
    if ($null -ne $hardware.firmware) { return $hardware.firmware }
    $message = "'$($hardware.name)' is a generation 1 VM, which has no firmware."
    throw (New-Refusal InvalidParameter InvalidArgument $message)
} -Members ([ordered] @{
        SecureBootTemplateId = { [Nullable[guid]] $Constants.BootTemplates[$this.SecureBootTemplate] }
        BootOrder = {
            , @(foreach ($device in Get-BootDevice (Get-Related $this VirtualMachine) $this.BootDevices.Split(',')) {
                    [pscustomobject] @{
                        BootType = $device -is $Types.VMNetworkAdapter ? 'Network' : 'Drive'; Device = $device
                    }
                })
        }
    })
Add-Part VMBios BIOS {
    param([hashtable] $hardware)
    if ($null -ne $hardware.bios) { return $hardware.bios }
    throw (New-Refusal InvalidParameter InvalidArgument "'$($hardware.name)' is a generation 2 VM, which has no BIOS.")
} -Members ([ordered] @{ StartupOrder = { , (Get-Origin $this).Entry.startup_order.Split(',') } })
Add-Part VMFloppyDiskDrive 'floppy drive' {
    param([hashtable] $hardware)
    if ($hardware.generation -eq 1) { @{ name = 'Diskette Drive' } }
} -Members ([ordered] @{ Path = { } })
Add-Part VMVideo 'video controller' { param([hashtable] $hardware) $hardware.video }
Add-Part VMComPort 'COM port' {
    param([hashtable] $hardware)
    foreach ($number in 1, 2) {
        @{
            name = "COM $number"; number = $number; path = $hardware.ports["com_path$number"]
            mode = $hardware.ports["com_debugger_mode$number"]
        }
    }
} -Members ([ordered] @{
        Path = { (Get-Origin $this).Entry.path }
        DebuggerMode = { (Get-Origin $this).Entry.mode.value -as $Types.OnOffState }
    })

$OfController = [ordered] @{
    ControllerNumber = { (Get-Origin $this).Entry.number }
    Drives           = {
        $drives = @(Get-Part $this HardDiskDrive) + @(Get-Part $this DvdDrive)
        , [psobject[]] $drives.Where({
                $this.Name -like "$($_.ControllerType) *" -and $_.ControllerNumber -eq $this.ControllerNumber
            })
    }
}
Add-Part VMIdeController 'IDE controller' -Members $OfController {
    param([hashtable] $hardware)
    if ($hardware.generation -eq 1) { foreach ($number in 0, 1) { @{ name = 'IDE Controller'; number = $number } } }
}
# A drive also brings its SCSI controller with it.
Add-Part VMScsiController 'SCSI controller' -Members $OfController {
    param([hashtable] $hardware)
    $count = $hardware.ports.scsi_controllers
    foreach ($drive in $hardware.drives) {
        if ($drive.controller.name -eq 'SCSI' -and $drive.number -ge $count) { $count = $drive.number + 1 }
    }
    for ($number = 0; $number -lt $count; $number++) { @{ name = 'SCSI Controller'; number = $number } }
}

# Returns how many replications have been due since the state last changed.
function Get-ReplicationCycle([object] $Replication) {
    $elapsed = (Get-NodeTime $Replication).LocalDateTime - $Replication.MonitoringStartTime
    [int] [math]::Floor($elapsed.TotalSeconds / [math]::Max($Replication.ReplicationFrequencySec, 1))
}

$OfReplication = [ordered] @{
    ReplicationState           = { (Get-Origin $this).Entry.state.value -as $Types.VMReplicationState }
    MonitoringStartTime        = { [DateTimeOffset]::FromUnixTimeSeconds($this.StateSince).LocalDateTime }
    MonitoringEndTime          = { (Get-NodeTime $this).LocalDateTime }
    AverageReplicationLatency  = { [timespan]::Zero }  # No data is sent.
    ReplicatedDisks            = { , [psobject[]] @(Get-Part $this HardDiskDrive) }
    SuccessfulReplicationCount = { $this.State -eq 'Replicating' ? (Get-ReplicationCycle $this) : 0 }
    MissedReplicationCount     = { $this.State -eq 'Replicating' ? 0 : (Get-ReplicationCycle $this) }
    LastReplicationTime        = {
        if ($this.State -notlike '*Initial*') {
            $this.MonitoringStartTime.AddSeconds($this.SuccessfulReplicationCount * $this.ReplicationFrequencySec)
        }
    }
}
Add-Part VMReplication replication -Guids @{ Id = 'vm_id' } -Members $OfReplication {
    param([hashtable] $hardware)
    if ($hardware.replication) {
        $hardware.replication + @{ name = $hardware.name; state = $hardware.replication_state }
    }
}
$Kinds.VMReplication.Aliases = @{
    State = 'ReplicationState'; Health = 'ReplicationHealth'; Mode = 'ReplicationMode'
    FrequencySec = 'ReplicationFrequencySec'; PrimaryServer = 'PrimaryServerName'; ReplicaServer = 'ReplicaServerName'
    CurrentReplicaServerName = 'ReplicaServerName'
    ReplicaPort = 'ReplicaServerPort'; AuthType = 'AuthenticationType'; RelationshipType = 'ReplicationRelationshipType'
    MaximumReplicationLatency = 'AverageReplicationLatency'; AvgLatency = 'AverageReplicationLatency'
    LReplTime = 'LastReplicationTime'; PReplSize = 'PendingReplicationSize'; AvgReplSize = 'AverageReplicationSize'
    SuccReplCount = 'SuccessfulReplicationCount'
}
