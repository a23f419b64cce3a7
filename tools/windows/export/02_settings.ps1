# ---- The limits and settings of a cluster file ----

$MostOfEach = 4  # sites and networks
$MostDrives = 32  # of one VM
$LocalPath = '^\w:\\(?!ClusterStorage\\)'
$VolumePath = '^\w:\\ClusterStorage\\([^\\]+)'
$None = [uint32]::MaxValue
# Each has the lowest and the highest value that failsim accepts, and its meaning.
$ClusterSettings = [ordered] @{
    AutoBalancerLevel           = 1, 3, 'the load at which VMs are moved off a node'
    AutoBalancerMode            = 0, 2, 'when VMs are balanced'
    ClusterEnforcedAntiAffinity = 0, 1, '1: a VM stays off rather than violate anti-affinity'
    CrossSiteDelay              = 250, 4000, 'milliseconds between heartbeats across sites'
    CrossSiteThreshold          = 3, 120, 'how many of these heartbeats may be missed'
    DrainOnShutdown             = 0, 1, '1: a node is drained before it stops'
    DynamicQuorum               = 0, 1, '1: nodes that are Down lose their votes'
    GroupDependencyTimeout      = 0, $None, 'seconds that a role waits for those it depends on'
    MaximumParallelMigrations   = 1, 1000, 'simultaneous live migrations per node'
    MinimumNeverPreemptPriority = 0, 4999, 'VMs of this priority are never preempted'
    MinimumPreemptorPriority    = 0, 4999, 'VMs of this priority may preempt lower ones'
    QuarantineDuration          = 0, $None, 'seconds that a node in quarantine may not join'
    QuarantineThreshold         = 0, $None, 'failures per hour after which a node is quarantined'
    ResiliencyDefaultPeriod     = 0, $None, 'seconds before the VMs of an isolated node fail over'
    ResiliencyLevel             = 1, 2, '2: every unreachable node is isolated first'
    RootMemoryReserved          = 64, $None, 'megabytes that each node keeps for itself; 4294967295: none'
    SameSubnetDelay             = 250, 2000, 'milliseconds between heartbeats'
    SameSubnetThreshold         = 3, 120, 'how many of these heartbeats may be missed'
}
# Each has its default, which is not written, and the highest other value that failsim accepts.
$GroupSettings = [ordered] @{
    Priority = 2000, 3000; FailoverThreshold = $None, $None; FailoverPeriod = 6, 1193; AutoFailbackType = 0, 1
    FailbackWindowStart = $None, 23; FailbackWindowEnd = $None, 23; ColdStartSetting = 0, 2; LockedFromMoving = 0, 1
}
# Depending on the release and on deserialization, a property has one of these words or its number.
$NumberOfWord = @{
    IsolateOnSpecialHeartbeat = 1; AlwaysIsolate = 2; None = 0; Cluster = 1; ClusterAndClient = 3
    SameFaultDomain = 1; SameNode = 2; DifferentFaultDomain = 3; DifferentNode = 4
}
