# ---- Writing ----

$body = @(
    "name: $(Format-Name cluster $TheCluster.Name)"
    Format-Profile
    "witness: $WitnessKind  # none, disk, share or cloud"
    Format-NameList sites site $Sites | ForEach-Object { "$_  # the fault domains of the type Site" }
    Format-NameList networks network $Networks | ForEach-Object { "$_  # up to four of the networks that are in use" }
    if ($OtherNetworks) { 'network-settings:  # Role: 0 no heartbeats, 1 only the cluster, otherwise also clients' }
    $OtherNetworks | ForEach-Object { "  $(Format-Name network $_): {Role: $($RoleOf[$_])}" }
    ''
    '# Properties of the cluster, as Get-Cluster shows them.'
    'settings:'
    Format-Setting | ForEach-Object { "  $_" }
    ''
    '# memory: what Windows leaves for VMs. state: up, unless it is paused or down. NodeWeight 0: it has no vote.'
    '# EnableVirtualSystemMigration 0: no live migration. VirtualSwitches: a VM runs only where its switches are.'
    '# ConfigurationVersionMinimum, ConfigurationVersionMaximum: the versions of VMs that it runs.'
    '# StorageMaintenanceMode 1: its disks are out of service, as after a drain.'
    'nodes:'
    $Nodes | ForEach-Object { "  $(Format-Node $_)" }
    ''
    '# The virtual switches of each node. NetAdapters: the networks that a switch is on.'
    'switch-settings:'
    $AllSwitches | ForEach-Object { Format-Switch $_ } | ForEach-Object { "  $_" }
    ''
    '# The Cluster Shared Volumes that have VMs, by the names of their folders.'
    '# Resiliency: how Storage Spaces Direct protects it. UnreachableFrom: the nodes without a path to its disk.'
    $Volumes | Select-Object -First 1 | ForEach-Object { "first-volume: $(Format-Name volume $_)" }
    'volumes:'
    $Volumes | ForEach-Object { "  $(Format-SharedVolume $_)" }
    ''
    '# owner: the current node. memory: startup memory. MemoryAssigned: what it has now, if that differs.'
    '# state: running, unless off, saved or paused. clustered false: it takes memory, but does not fail over.'
    '# volume: where its configuration and first disk are. folder: its configuration is on this drive or share.'
    '# disks, images: its other files. adapters: their switches; a VM moves when a protected one is disconnected.'
    '# Priority: 3000 high, 2000 medium, 1000 low, 0 no automatic start.'
    '# PossibleOwners: the only nodes that may run the VM. PreferredOwners, PreferredSite: tried first.'
    '# AntiAffinityClassNames: VMs that share a name are kept apart. SameNodeRules: they are kept together.'
    '# FailoverThreshold, FailoverPeriod: the maximum number of failovers, and the period in hours.'
    '# AutoFailbackType 1: it returns to its preferred owner, from the hour FailbackWindowStart to FailbackWindowEnd.'
    '# ColdStartSetting 1: it stays off when the cluster starts. LockedFromMoving 1: nobody may move it.'
    '# DefaultMoveType: 0 turned off, 1 saved, 2 and 3 shut down, else live. Omitted settings have their defaults.'
    'vms:'
    $vmLines | ForEach-Object { "  $_" }
    ''
    '# The other roles, with the same fields and their resources. They take no memory.'
    'groups:'
    $roleLines | ForEach-Object { "  $_" }
    ''
    '# The witness disk, and the network of the address of the cluster.'
    'core-groups:'
    Format-CoreGroup | ForEach-Object { "  $_" }
    ''
    '# Affinity rules for sites, and the group sets that decide which roles start first.'
    'configuration:'
    Format-Configuration | ForEach-Object { "  $_" })

$warnings = @(Format-Gap)
$warnings | ForEach-Object { Write-Warning $_ }
$lines = @(
    $FormatLine
    if ($warnings) { 'warnings:  # what this file lacks or simplifies' }
    $warnings | ForEach-Object { "  - $(Format-Text $_)" }
    $body)

Write-Result $lines
