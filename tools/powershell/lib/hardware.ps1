# What the cmdlets keep as JSON in properties of the cluster, which only stores it: the hardware and the
# checkpoints of a VM, and virtual disks.

$StoredProperties = 'Hardware', 'Checkpoints', 'VirtualHardDisks', 'SharedVolumeOwner'  # scripts see none of them as such

# What every cluster has, as it is nowhere set.
$Constants = @{
    Domain = 'failsim.test'; VolumesRoot = 'C:\ClusterStorage'; Volume = 'C:\ClusterStorage\Volume1'; VolumeBytes = 10TB
    Processors = 16
}

# The property Hardware holds what differs from this, and Path and Drives.
$HardwareDefaults = @{
    Generation = 2; Notes = ''; CheckpointType = 'Production'; AutomaticCheckpointsEnabled = $false
    AutomaticStartAction = 'Nothing'; AutomaticStartDelay = 0; AutomaticStopAction = 'Save'
    ProcessorCount = 1; Reserve = 0; Maximum = 100; RelativeWeight = 100
    CompatibilityForMigrationEnabled = $false; ExposeVirtualizationExtensions = $false
    EnableSecureBoot = 'On'; SecureBootTemplate = 'MicrosoftWindows'
    DisabledServices = , 'Guest Service Interface'
    Adapters = , @{ Slot = 0; Name = 'Network Adapter' }
}

# The JSON in a row of /v1/properties.
function ConvertFrom-Stored([hashtable] $Row, [string] $Owner) {
    if (-not $Row.value) { return @{} }
    $parsed = try { ConvertFrom-Answer $Row.value }
    catch [ArgumentException] { $global:Error.RemoveAt(0) }  # the refusal takes its place
    if ($parsed -is [hashtable]) { return $parsed }
    throw (New-Refusal ERROR_INVALID_DATA InvalidData "The property $($Row.name) of $Owner does not contain a JSON object: clear the property.")
}

function Get-Stored([hashtable] $Connection, [string] $Owner, [string] $Name) {
    ConvertFrom-Stored (Get-PropertyTable $Connection $Owner)[$Name] $Owner
}

# Writes the keys of $Changes, and leaves the others as they are now.
function Update-Stored([hashtable] $Connection, [string] $Owner, [string] $Name, [hashtable] $Changes) {
    $Connection.Cache.Remove($Owner)
    $all = @{} + (Get-Stored $Connection $Owner $Name)
    foreach ($key in $Changes.Keys) { $all[$key] = $Changes[$key] }
    Set-PropertyValue $Connection $Owner $Name (ConvertTo-Json $all -Compress -Depth 8)
}

# Of a VM, or the VM of a part: the hardware over its defaults, and its Version, Switch and Checkpoints: made once of what was read.
# It is shared: whoever changes something of it makes a copy.
function Get-VmSetting([object] $Object) {
    $origin = $Origins.GetOrCreateValue($Object)
    $connection, $name = $origin.Connection, $origin.Row.name
    $kept = $connection.Cache["vm/$name"]  # as Get-Row does
    if ($kept -and $kept.ContainsKey('Settings') -and [Environment]::TickCount64 -lt $kept.Until) { return $kept.Settings }
    $properties = Get-PropertyTable $connection "vm/$name"
    $settings = $HardwareDefaults + @{
        Path   = "$($Constants.Volume)\$name"
        Drives = , @{ ControllerType = 'SCSI'; ControllerNumber = 0; ControllerLocation = 0; Path = Get-OwnDiskPath $name }
    }
    foreach ($entry in (ConvertFrom-Stored $properties.Hardware "vm/$name").GetEnumerator()) { $settings[$entry.Key] = $entry.Value }
    if ($properties.VmStoreRootPath.value) { $settings.Path = $properties.VmStoreRootPath.value }
    $settings.Version = "$($properties.ConfigurationVersion.value).0"
    $settings.Switch = $properties.VirtualSwitch.value
    $stored = ConvertFrom-Stored $properties.Checkpoints "vm/$name"
    $settings.Checkpoints = @{ Current = $stored['Current']; All = @($stored['All'] ?? @()) }
    ($connection.Cache["vm/$name"].Settings = $settings)
}

function Set-Hardware([object] $Object, [hashtable] $Changes) {
    $origin = Get-Origin $Object
    if ($Changes.Count) { Update-Stored $origin.Connection "vm/$($origin.Row.name)" Hardware $Changes }
}

# { Current, All }: the id of the checkpoint that the VM comes from, and each { Id, Name, Time, Parent, Hardware, Switch }.
function Get-Checkpoint([object] $Object) { (Get-VmSetting $Object).Checkpoints }

function Get-CheckpointName([object] $Object, [string] $Id) {
    if ($Id) { (Get-Checkpoint $Object).All.Where({ $_.Id -eq $Id })[0].Name }
}

# The switch of the adapter in slot 0 is the one that the cluster obeys.
function Get-AdapterSwitch([object] $Adapter) {
    $slot, $settings = $Origins.GetOrCreateValue($Adapter).Entry.Slot, (Get-VmSetting $Adapter)
    $slot -eq 0 ? $settings.Switch : "$(foreach ($entry in $settings.Adapters) { if ($entry.Slot -eq $slot) { $entry['Switch'] } })"
}

# The disk that a VM is born with. It exists while it is in one of its drives.
function Get-OwnDiskPath([string] $Vm) { "$($Constants.Volume)\$Vm\$Vm.vhdx" }

# Those of New-VHD, each { Path, Size, Type, Parent }.
function Get-MadeDisk([hashtable] $Connection) { (Get-Stored $Connection cluster VirtualHardDisks)['All'] ?? @() }

function Get-OwnDisk([object] $Machine) {
    $path = Get-OwnDiskPath $Machine.Name
    if (@((Get-VmSetting $Machine).Drives).Where({ $_.Path -eq $path })) { @{ Path = $path; Size = 127GB; Type = 'Dynamic'; Parent = '' } }
}

# Nothing is ever written to a disk, so one that grows stays as small as it begins.
function Get-DiskFileSize([hashtable] $Disk) { [uint64] ($Disk.Type -eq 'Fixed' ? $Disk.Size : 4MB) }

function Get-VolumeUse([hashtable] $Connection) {
    $disks = @{}
    foreach ($vm in Get-ClusterObject $Connection VirtualMachine) { foreach ($disk in Get-OwnDisk $vm) { $disks[$disk.Path] = $disk } }
    foreach ($disk in Get-MadeDisk $Connection) { $disks[$disk.Path] = $disk }
    [uint64] $used = 0
    foreach ($disk in $disks.Values) { if ($disk.Path -like "$($Constants.Volume)\*") { $used += Get-DiskFileSize $disk } }
    $used
}
