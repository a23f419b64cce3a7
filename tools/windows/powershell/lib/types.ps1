# The .NET types that scripts name in casts and in `catch`. A class of PowerShell cannot have a
# namespace, so they are emitted, once for a process.

# An object with a name is its name: in strings, comparisons and sorting. VMs can share a name, so the objects of
# two VMs also differ by their VMId.
[NoRunspaceAffinity()]
class Named : IComparable {
    [string] ToString() { return $this.Name }
    [bool] Equals([object] $other) { return $this.CompareTo($other) -eq 0 }
    [int] GetHashCode() { return $this.Name.ToUpperInvariant().GetHashCode() }
    [int] CompareTo([object] $other) {
        $order = [string]::Compare($this.Name, "$other", $true, [cultureinfo]::InvariantCulture)
        if ($order -or $other -isnot $this.GetType() -or -not $this.PSObject.Properties['VMId']) { return $order }
        return $this.VMId.CompareTo($other.VMId)
    }
}

$Clustering = 'Microsoft.FailoverClusters.PowerShell'
$HyperV = 'Microsoft.HyperV.PowerShell'

# By their short names.
$Types = [AppDomain]::CurrentDomain.GetData('Failsim.Types') ?? [hashtable]::Synchronized(@{})
[AppDomain]::CurrentDomain.SetData('Failsim.Types', $Types)
$Emitted = [Reflection.Emit.AssemblyBuilder]::DefineDynamicAssembly(
    [Reflection.AssemblyName]::new('Failsim'), 'RunAndCollect').DefineDynamicModule('Failsim')

function Add-Enum([string] $Namespace, [string] $Name, [hashtable] $Values, [switch] $Flags) {
    if ($Types[$Name]) { return }
    $builder = $Emitted.DefineEnum("$Namespace.$Name", 'Public', [int])
    foreach ($word in $Values.Keys) { $null = $builder.DefineLiteral($word, $Values[$word]) }
    if ($Flags) {
        $builder.SetCustomAttribute([Reflection.Emit.CustomAttributeBuilder]::new(
                [FlagsAttribute].GetConstructors()[0], @()))
    }
    $Types[$Name] = $builder.CreateType()
}

# Each instruction is the name of an opcode, or that name and an operand.
function Add-Instruction([Reflection.Emit.ILGenerator] $Code, [object[]] $Instructions) {
    foreach ($instruction in $Instructions + 'Ret') {
        $name, $operand = $instruction
        if ($null -eq $operand) { $Code.Emit([Reflection.Emit.OpCodes]::$name) }
        else { $Code.Emit([Reflection.Emit.OpCodes]::$name, $operand) }
    }
}

function Add-Exception([string] $Namespace, [string] $Name) {
    if ($Types[$Name]) { return }
    $builder = $Emitted.DefineType("$Namespace.$Name", 'Public', [Exception])
    Add-Instruction $builder.DefineConstructor('Public', 'Standard', [type[]] [string]).GetILGenerator() (
        'Ldarg_0', 'Ldarg_1', ('Call', [Exception].GetConstructor([type[]] [string])))
    $Types[$Name] = $builder.CreateType()
}

# An assignment to Name must rename the object in the cluster. A class of PowerShell cannot have a setter, so this
# emitted base type has one, which calls the delegate in $RenameField. The modules set the name through $NameField.
function New-NamedObjectType {
    $builder = $Emitted.DefineType('Failsim.NamedObject', 'Public', [Named])
    $getter = $builder.DefineMethod('get_Name', 'Public, SpecialName, HideBySig', [string], [type[]] @())
    Add-Instruction $getter.GetILGenerator() 'Ldarg_0', ('Ldfld', $builder.DefineField('name', [string], 'Private'))
    $setter = $builder.DefineMethod('set_Name', 'Public, SpecialName, HideBySig', [void], [type[]] [string])
    $field = $builder.DefineField('rename', [Action[object, string]], 'Private')
    Add-Instruction $setter.GetILGenerator() 'Ldarg_0', ('Ldfld', $field),
        'Ldarg_0', 'Ldarg_1', ('Callvirt', [Action[object, string]].GetMethod('Invoke'))
    $property = $builder.DefineProperty('Name', 'None', [string], [type[]] @())
    $property.SetGetMethod($getter)
    $property.SetSetMethod($setter)
    $builder.CreateType()
}

$Types['NamedObject'] ??= New-NamedObjectType
$NameField = $Types.NamedObject.GetField('name', [Reflection.BindingFlags] 'NonPublic, Instance')
$RenameField = $Types.NamedObject.GetField('rename', [Reflection.BindingFlags] 'NonPublic, Instance')

function Add-NamedType([string] $Namespace, [string] $Name) {
    $Types[$Name] ??= $Emitted.DefineType("$Namespace.$Name", 'Public', $Types.NamedObject).CreateType()
}

$Types['Session'] ??= $Emitted.DefineType('Failsim.Session', 'Public').CreateType()

Add-Exception $Clustering ClusterCmdletException
Add-Exception $HyperV VirtualizationException

Add-Enum $Clustering ClusterNodeState @{ Unknown = -1; Up = 0; Down = 1; Paused = 2; Joining = 3 }
Add-Enum $Clustering ClusterNodeDrainStatus @{ NotInitiated = 0; InProgress = 1; Completed = 2; Failed = 3 }
Add-Enum $Clustering ClusterNodeStatusInformation -Flags @{
    Normal = 0; Isolated = 1; Quarantined = 2; DrainInProgress = 4; DrainCompleted = 8; DrainFailed = 16
}
Add-Enum $Clustering ClusterGroupState @{
    Unknown = -1; Online = 0; Offline = 1; Failed = 2; PartialOnline = 3; Pending = 4
}
Add-Enum $Clustering GroupType @{
    Cluster = 1; AvailableStorage = 2; Temporary = 3; ClusterSharedVolume = 4; ClusterStoragePool = 5; FileServer = 100
    DhcpServer = 102; Dtc = 103; Msmq = 104; Wins = 105; StandAloneDfs = 106; GenericApplication = 107
    GenericService = 108; GenericScript = 109; IScsiNameService = 110; VirtualMachine = 111; TsSessionBroker = 112
    IScsiTarget = 113; ScaleoutFileServer = 114; VMReplicaBroker = 115; TaskScheduler = 116; Unknown = 9999
}
Add-Enum $Clustering RuleType @{ SameFaultDomain = 1; SameNode = 2; DifferentFaultDomain = 3; DifferentNode = 4 }
Add-Enum $Clustering StartupSettingType @{ Delay = 1; Online = 2 }
Add-Enum $Clustering ClusterResourceState @{
    Unknown = -1; Inherited = 0; Initializing = 1; Online = 2; Offline = 3; Failed = 4
    Pending = 128; OnlinePending = 129; OfflinePending = 130
}
Add-Enum $Clustering ClusterNetworkState @{ Unknown = -1; Unavailable = 0; Down = 1; Partitioned = 2; Up = 3 }
Add-Enum $Clustering ClusterNetworkRole @{ None = 0; Cluster = 1; ClusterAndClient = 3 }
Add-Enum $Clustering ClusterNetworkInterfaceState @{
    Unknown = -1; Unavailable = 0; Failed = 1; Unreachable = 2; Up = 3
}
Add-Enum $Clustering ClusterParameterType @{
    Unknown = 0; ByteArray = 1; UInt32 = 2; String = 3; StringCollection = 5; UInt64 = 6; DateTime = 12
}
Add-Enum $Clustering ClusterQuorumType @{ Unknown = 0; Majority = 1; DiskOnly = 2 }
Add-Enum $HyperV VMState @{
    Other = 1; Running = 2; Off = 3; Stopping = 4; Saved = 6; Paused = 9; Starting = 10; Reset = 11
    Saving = 32773; Pausing = 32776; Resuming = 32777; FastSaved = 32779; FastSaving = 32780; ForceShutdown = 32781
    ForceReboot = 32782; Hibernated = 32783; RunningCritical = 32785; OffCritical = 32786; StoppingCritical = 32787
    SavedCritical = 32788; PausedCritical = 32789; StartingCritical = 32790; ResetCritical = 32791
    SavingCritical = 32792; PausingCritical = 32793; ResumingCritical = 32794; FastSavedCritical = 32795
    FastSavingCritical = 32796
}
Add-Enum $HyperV StartAction @{ Nothing = 2; StartIfRunning = 3; Start = 4 }
Add-Enum $HyperV StopAction @{ TurnOff = 2; Save = 3; ShutDown = 4 }
Add-Enum $HyperV CheckpointType @{ Disabled = 2; Production = 3; ProductionOnly = 4; Standard = 5 }
Add-Enum $HyperV SnapshotType @{
    Standard = 0; Recovery = 1; Planned = 2; Missing = 5; Replica = 6; AppConsistentReplica = 7; SyncedReplica = 8
}
Add-Enum $HyperV VMReplicationState @{
    Disabled = 0; ReadyForInitialReplication = 1; InitialReplicationInProgress = 2; WaitingForInitialReplication = 3
    Replicating = 4; PreparedForFailover = 5; FailedOverWaitingCompletion = 6; FailedOver = 7; Suspended = 8; Error = 9
    WaitingForStartResynchronize = 10; Resynchronizing = 11; ResynchronizeSuspended = 12
}
Add-Enum $HyperV VMReplicationHealthState @{ NotApplicable = 0; Normal = 1; Warning = 2; Critical = 3 }
Add-Enum $HyperV VMReplicationMode @{ None = 0; Primary = 1; Replica = 2; TestReplica = 3; ExtendedReplica = 4 }
Add-Enum $HyperV VMHeartbeatStatus @{
    Unknown = 0; Disabled = 1; NoContact = 2; Error = 3; LostCommunication = 4; OkApplicationsUnknown = 5
    OkApplicationsHealthy = 6; OkApplicationsCritical = 7; Paused = 8
}
Add-Enum $HyperV VMOperationalStatus @{
    Ok = 2; Degraded = 3; PredictiveFailure = 5; InService = 11; CreatingSnapshot = 32768; DeletingSnapshot = 32770
    MergingDisks = 32772; ExportingVirtualMachine = 32773; MigratingVirtualMachine = 32774
    WaitingToStart = 32771; BackingUpVirtualMachine = 32776; CriticalIoError = 32795
}
Add-Enum $HyperV BootDevice @{ Floppy = 0; CD = 1; IDE = 2; LegacyNetworkAdapter = 3; NetworkAdapter = 4; VHD = 5 }
Add-Enum $HyperV VMSwitchLoadBalancingAlgorithm @{ HyperVPort = 4; Dynamic = 5 }
Add-Enum $HyperV EnhancedSessionTransportType @{ VMBus = 0; HvSocket = 1 }
Add-Enum $HyperV ResolutionType @{ Maximum = 2; Single = 3; Default = 4 }
Add-Enum $HyperV ReplicationAuthenticationType @{ Kerberos = 1; Certificate = 2 }
Add-Enum $HyperV OnOffState @{ On = 0; Off = 1 }
Add-Enum $HyperV ControllerType @{ IDE = 0; SCSI = 1 }
Add-Enum $HyperV VMNetworkAdapterVlanMode @{ Untagged = 0; Access = 1; Trunk = 2 }
Add-Enum $HyperV CriticalErrorAction @{ None = 0; Pause = 1 }
Add-Enum $HyperV ConsoleModeType @{ Default = 0; COM1 = 1; COM2 = 2; None = 3 }
Add-Enum $HyperV IPProtocolPreference @{ IPv4 = 0; IPv6 = 1 }
Add-Enum $HyperV VMNetworkAdapterPortMirroringMode @{ None = 0; Destination = 1; Source = 2 }
Add-Enum $HyperV IovInterruptModerationValue @{
    Default = 0; Adaptive = 1; Off = 2; Low = 100; Medium = 200; High = 300
}
Add-Enum $HyperV CacheAttributes @{
    Default = 0; WriteCacheEnabled = 1; WriteCacheAndFUAEnabled = 2; WriteCacheDisabled = 3
}
Add-Enum $HyperV VMSwitchType @{ Private = 0; Internal = 1; External = 2 }
Add-Enum $HyperV VMSwitchBandwidthMode @{ Default = 0; Weight = 1; Absolute = 2; None = 3 }
Add-Enum $HyperV VMMigrationPerformance @{ TCPIP = 0; Compression = 1; SMB = 2 }
Add-Enum $HyperV MigrationAuthenticationType @{ CredSSP = 0; Kerberos = 1 }
Add-Enum Failsim InterfaceSetting @{ Disabled = 0; Enabled = 1 }
Add-Enum Microsoft.Vhd.PowerShell VhdType @{ Unknown = 0; Fixed = 2; Dynamic = 3; Differencing = 4 }
Add-Enum Microsoft.Vhd.PowerShell VhdCompactMode @{ Full = 0; Quick = 1; Retrim = 2; Pretrimmed = 3; Prezeroed = 4 }
Add-Enum Microsoft.Vhd.PowerShell VhdFormat @{ VHD = 2; VHDX = 3 }

# Scripts pass a value of this nested enumeration to -MigrationType.
if (-not $Types['VmMigrationType']) {
    $outer = $Emitted.DefineType('Microsoft.FailoverClusters.NativeHelp.NativeGroupHelp', 'Public')
    $inner = $outer.DefineNestedType('VmMigrationType', 'NestedPublic, Sealed', [enum])
    $null = $inner.DefineField('value__', [int], 'Public, SpecialName, RTSpecialName')
    $number = 0
    foreach ($word in 'TurnOff', 'Quick', 'Shutdown', 'ShutdownForce', 'Live') {
        $inner.DefineField($word, $inner, 'Public, Static, Literal').SetConstant($number++)
    }
    $Types.NativeGroupHelp, $Types.VmMigrationType = $outer.CreateType(), $inner.CreateType()
    Remove-Variable outer, inner, number, word
}
