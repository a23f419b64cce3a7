<#
.SYNOPSIS
Exports a failover cluster to the file that `failsim whatif` and `failsim up --import` read.

.DESCRIPTION
The script changes nothing: it calls only the Get cmdlets of the cluster. It needs the modules FailoverClusters and
Hyper-V, and Windows PowerShell 5.1 or PowerShell 7. Run it on a node, as an administrator.

The file has names, memory sizes, owners and the settings that decide where VMs run. It has no addresses,
paths, accounts or notes. Comments in it explain each field. A warning lists what is left out: nodes that
are Down with their roles, and sites and networks beyond four.

.PARAMETER Path
The file to write, as UTF-8. Without it, the script writes to the pipeline.

.PARAMETER Cluster
The name of the cluster, if it is not the local cluster.

.PARAMETER Anonymize
Replaces every name by a number: host1, vm1, switch1. -Verbose prints the mapping.

.EXAMPLE
.\Export-FailsimCluster.ps1 -Path cluster.yaml -Anonymize
#>
[CmdletBinding()]
param([string] $Path, [string] $Cluster, [switch] $Anonymize)

Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

$MostOfEach = 4  # sites and networks
$None = [uint32]::MaxValue
$ClusterSettings = [ordered] @{
    AutoBalancerLevel           = 'the load at which VMs are moved off a node'
    AutoBalancerMode            = 'when VMs are balanced'
    ClusterEnforcedAntiAffinity = '1: a VM stays off rather than violate anti-affinity'
    CrossSiteDelay              = 'milliseconds between heartbeats across sites'
    CrossSiteThreshold          = 'how many of these heartbeats may be missed'
    DrainOnShutdown             = '1: a node is drained before it stops'
    DynamicQuorum               = '1: nodes that are Down lose their votes'
    GroupDependencyTimeout      = 'seconds that a role waits for those it depends on'
    MaximumParallelMigrations   = 'simultaneous live migrations per node'
    MinimumNeverPreemptPriority = 'VMs of this priority are never preempted'
    MinimumPreemptorPriority    = 'VMs of this priority may preempt lower ones'
    QuarantineDuration          = 'seconds that a node in quarantine may not join'
    QuarantineThreshold         = 'failures per hour after which a node is quarantined'
    ResiliencyDefaultPeriod     = 'seconds before the VMs of an isolated node fail over'
    ResiliencyLevel             = '2: every unreachable node is isolated first'
    RootMemoryReserved          = 'megabytes that each node keeps for itself; 4294967295: none'
    SameSubnetDelay             = 'milliseconds between heartbeats'
    SameSubnetThreshold         = 'how many of these heartbeats may be missed'
}
# With what holds if they are not written.
$GroupSettings = [ordered] @{
    Priority = 2000; FailoverThreshold = $None; FailoverPeriod = 6; AutoFailbackType = 0
    FailbackWindowStart = $None; FailbackWindowEnd = $None; ColdStartSetting = 0; LockedFromMoving = 0
}
$Called = @{}  # kind -> name in the cluster -> name in the file
$Taken = @{}   # kind -> the names in the file

# Nothing where this release of Windows has no such property.
function Get-Field([object] $Object, [string] $Name) {
    $property = $Object.PSObject.Properties[$Name]
    if ($property -and $null -ne $property.Value) { $property.Value | ForEach-Object { $_ } }
}

# Some releases show 4294967295 as -1.
function Get-Number([object] $Object, [string] $Name) {
    foreach ($value in Get-Field $Object $Name) { [int64] $value -band $None }
}

function ConvertTo-AllowedName([string] $Kind, [string] $Name) {
    if ($Kind -notin 'vm', 'resource') { return $Name -replace '[;\p{C}]', '_' }
    $allowed = $Name.Trim() -replace '[/\\:*?"<>|$`,=;\p{C}]|^[-.]|[^\S ]', '_'
    if ($allowed -cin 'cancel', 'list', 'show', 'watch') { $allowed += '_' }
    $allowed.Substring(0, [math]::Min($allowed.Length, 95)).TrimEnd()
}

# The name in the file, in the quotes of YAML. Two things never get the same.
function Format-Name([string] $Kind, [string] $Name) {
    if (-not $Called.ContainsKey($Kind)) { $Called[$Kind] = @{}; $Taken[$Kind] = @{} }
    if (-not $Called[$Kind].ContainsKey($Name)) {
        $wanted = if ($Anonymize) { "$Kind$($Called[$Kind].Count + 1)" } else { ConvertTo-AllowedName $Kind $Name }
        $new = $wanted
        for ($number = 2; $Taken[$Kind].ContainsKey($new); $number++) { $new = "$wanted $number" }
        if ($Anonymize) { Write-Verbose "$new is $Name" }
        elseif ($new -cne $Name) { Write-Warning "'$Name' is called '$new' in the file: failsim does not accept the original name." }
        $Called[$Kind][$Name] = $new
        $Taken[$Kind][$new] = $true
    }
    "'" + $Called[$Kind][$Name].Replace("'", "''") + "'"
}

# "Key: [a, b]", or nothing if there are no names.
function Format-NameList([string] $Key, [string] $Kind, [string[]] $Names) {
    if ($Names) { "${Key}: [" + (@($Names | ForEach-Object { Format-Name $Kind $_ }) -join ', ') + ']' }
}

function Format-Memory([int64] $Bytes) {
    if ($Bytes % 1GB -eq 0) { "memory: $($Bytes / 1GB)GiB" } else { "memory: $([int64] [math]::Floor($Bytes / 1MB))MiB" }
}

function Format-Entry([string] $Name, [string[]] $Fields) { "${Name}: {" + ($Fields -join ', ') + '}' }

# Node -> its site; empty unless every node is in one, and there are two to four.
function Get-SiteOfNode {
    if (-not (Get-Command Get-ClusterFaultDomain -ErrorAction Ignore)) { return @{} }
    $domains = @{}
    foreach ($domain in Get-ClusterFaultDomain @OfNode) { $domains[$domain.Name] = $domain }
    $found = @{}
    foreach ($node in $Nodes) {
        $domain = $domains[$node.Name]
        while ($domain -and "$($domain.Type)" -ne 'Site') { $domain = $domains["$($domain.ParentName)"] }
        if ($domain) { $found[$node.Name] = $domain.Name }
    }
    $count = @($found.Values | Sort-Object -Unique).Count
    if ($count -le 1) { return @{} }
    if ($count -le $MostOfEach -and $found.Count -eq $Nodes.Count) { return $found }
    Write-Warning "The sites are left out: there are more than $MostOfEach, or a node is in none."
    @{}
}

# Group -> the names of the rules of this type that it is under.
function Get-RuleOfGroup([string] $Type) {
    $found = @{}
    if (-not (Get-Command Get-ClusterAffinityRule -ErrorAction Ignore)) { return $found }
    foreach ($rule in Get-ClusterAffinityRule @OfNode) {
        if ("$($rule.RuleType)" -ne $Type -or -not $rule.Enabled) { continue }
        foreach ($group in $rule.Groups) { $found["$group"] += @($rule.Name) }
    }
    $found
}

function Get-OwnerName([object] $Object) {
    $owners = @(($Object | Get-ClusterOwnerNode).OwnerNodes | ForEach-Object { $_.Name })
    $owners | Where-Object { $_ -in $NodeNames }
}

function Format-Witness {
    $resource = (Get-ClusterQuorum @OfCluster).QuorumResource
    if (-not $resource) { 'none' } elseif ("$($resource.ResourceType)" -eq 'Physical Disk') { 'disk' } else { 'share' }
}

function Format-Setting {
    foreach ($name in $ClusterSettings.Keys) {
        foreach ($value in Get-Number $TheCluster $name) { "${name}: $value  # $($ClusterSettings[$name])" }
    }
    foreach ($site in Get-Field $TheCluster PreferredSite | Where-Object { $_ -in $Sites }) {
        "PreferredSite: $(Format-Name site $site)  # keeps quorum when the sites are partitioned"
    }
    foreach ($node in $Nodes | Where-Object { $_.Id -eq (Get-Number $TheCluster LowerQuorumPriorityNodeId) }) {
        "LowerQuorumPriorityNodeId: $(Format-Name host $node.Name)  # loses its vote to break a tie"
    }
}

function Format-Node([object] $Node) {
    $machine = Get-VMHost -ComputerName $Node.Name
    Format-Entry (Format-Name host $Node.Name) @(
        Format-Memory $machine.MemoryCapacity
        if ($Sites) { "site: $(Format-Name site $SiteOf[$Node.Name])" }
        if ("$($Node.State)" -eq 'Paused') { 'state: paused' }
        if ($Node.NodeWeight -eq 0) { 'NodeWeight: 0' }
        if (-not $machine.VirtualMachineMigrationEnabled) { 'EnableVirtualSystemMigration: 0' }
        Format-NameList VirtualSwitches switch @(Get-VMSwitch -ComputerName $Node.Name | ForEach-Object { $_.Name }))
}

# Windows keeps the possible owners with each resource: the group may go where all of them may.
function Format-Rule([object] $Group, [object[]] $Resources) {
    foreach ($name in $GroupSettings.Keys) {
        Get-Number $Group $name | Where-Object { $_ -ne $GroupSettings[$name] } | ForEach-Object { "${name}: $_" }
    }
    $possible = $NodeNames
    foreach ($resource in $Resources) { $possible = @(Get-OwnerName $resource | Where-Object { $_ -in $possible }) }
    if ($possible.Count -lt $NodeNames.Count) {
        Format-NameList PossibleOwners host @($possible + $Group.OwnerNode.Name | Select-Object -Unique)
    }
    Format-NameList PreferredOwners host @(Get-OwnerName $Group)
    Get-Field $Group PreferredSite | Where-Object { $_ -in $Sites } | Select-Object -First 1 |
        ForEach-Object { "PreferredSite: $(Format-Name site $_)" }
    $classes = @(Get-Field $Group AntiAffinityClassNames) + $Apart[$Group.Name]
    Format-NameList AntiAffinityClassNames class @($classes | Where-Object { $_ })
    Format-NameList SameNodeRules rule $Together[$Group.Name]
}

function Format-Vm([object] $Group) {
    $resources = @($Group | Get-ClusterResource | Where-Object { "$($_.ResourceType)" -eq 'Virtual Machine' })
    $parameters = @{}
    $resources | Select-Object -First 1 | Get-ClusterParameter | ForEach-Object { $parameters[$_.Name] = $_ }
    $vm = if ($parameters['VmId']) { $Vms["$($parameters['VmId'].Value)".Trim('{}')] }
    if (-not $vm) { return Write-Warning "'$($Group.Name)' is left out: Hyper-V does not know its VM." }
    if ($resources.Count -gt 1) { Write-Warning "'$($Group.Name)' has several VMs: only the first is written." }
    $state = "$($vm.State)".ToLowerInvariant()
    Format-Entry (Format-Name vm $Group.Name) @(
        "owner: $(Format-Name host $Group.OwnerNode.Name)"
        Format-Memory $(if ($vm.MemoryAssigned) { $vm.MemoryAssigned } else { $vm.MemoryStartup })
        if ($state -in 'saved', 'paused') { "state: $state" } elseif (-not $vm.MemoryAssigned) { 'state: off' }
        Format-Rule $Group $resources
        $vm.NetworkAdapters | Where-Object { $_.SwitchName } | Select-Object -First 1 |
            ForEach-Object { "VirtualSwitch: $(Format-Name switch $_.SwitchName)" }
        if ($parameters['DefaultMoveType']) {
            Get-Number $parameters['DefaultMoveType'] Value | Where-Object { $_ -ne $None } |
                ForEach-Object { "DefaultMoveType: $_" }
        })
}

function Format-Role([object] $Group) {
    $resources = @($Group | Get-ClusterResource)
    $entries = foreach ($resource in $resources) {
        Format-Entry (Format-Name resource $resource.Name) @(if ("$($resource.State)" -ne 'Online') { 'state: offline' })
    }
    Format-Entry (Format-Name vm $Group.Name) @(
        "owner: $(Format-Name host $Group.OwnerNode.Name)"
        Format-Rule $Group $resources
        Format-Entry resources @($entries))
}

$OfCluster = if ($Cluster) { @{ Cluster = $Cluster } } else { @{} }
$TheCluster = if ($Cluster) { Get-Cluster -Name $Cluster } else { Get-Cluster }
$Nodes = @(Get-ClusterNode @OfCluster | Sort-Object { [int] $_.Id } | Where-Object {
        if ("$($_.State)" -in 'Up', 'Paused') { $true }
        else { Write-Warning "$($_.Name) is $($_.State): it is left out, and so are its vote and its roles." }
    })
$NodeNames = @($Nodes | ForEach-Object { $_.Name })
$OfNode = if ($Cluster) { @{ CimSession = $NodeNames[0] } } else { @{} }
$SiteOf = Get-SiteOfNode
$Sites = @($NodeNames | ForEach-Object { $SiteOf[$_] } | Where-Object { $_ } | Select-Object -Unique)
$Networks = @(Get-ClusterNetwork @OfCluster | Where-Object { [int] $_.Role -band 1 } | ForEach-Object { $_.Name })
if ($Networks.Count -gt $MostOfEach) { Write-Warning "Only the first $MostOfEach networks are written." }
$Apart = Get-RuleOfGroup DifferentNode
$Together = Get-RuleOfGroup SameNode
$Vms = @{}
foreach ($vm in Get-VM -ComputerName $NodeNames) { $Vms["$($vm.Id)"] = $vm }
$OfStorage = 'Cluster', 'AvailableStorage', 'ClusterSharedVolume', 'ClusterStoragePool'
$Groups = @(Get-ClusterGroup @OfCluster |
        Where-Object { -not $_.IsCoreGroup -and "$($_.GroupType)" -notin $OfStorage -and "$($_.OwnerNode)" -in $NodeNames })

$lines = @(
    'failsim-cluster: 1  # the version of this format'
    "name: $(Format-Name cluster $TheCluster.Name)"
    "witness: $(Format-Witness)  # none, disk or share; a cloud witness is a share"
    Format-NameList sites site $Sites | ForEach-Object { "$_  # the fault domains of the type Site" }
    Format-NameList networks network @($Networks | Select-Object -First $MostOfEach) |
        ForEach-Object { "$_  # the networks that carry heartbeats" }
    ''
    '# Properties of the cluster, as Get-Cluster shows them.'
    'settings:'
    Format-Setting | ForEach-Object { "  $_" }
    ''
    '# memory: installed memory. state: up, unless it is paused. NodeWeight 0: it has no vote.'
    '# EnableVirtualSystemMigration 0: no live migration. VirtualSwitches: a VM runs only where its switch is.'
    'nodes:'
    $Nodes | ForEach-Object { "  $(Format-Node $_)" }
    ''
    '# owner: the current node. memory: assigned memory, or startup memory. state: running, unless off, saved or paused.'
    '# Priority: 3000 high, 2000 medium, 1000 low, 0 no automatic start. VirtualSwitch: the switch of its first adapter.'
    '# PossibleOwners: the only nodes that may run the VM. PreferredOwners, PreferredSite: tried first.'
    '# AntiAffinityClassNames: VMs that share a name are kept apart. SameNodeRules: they are kept together.'
    '# FailoverThreshold, FailoverPeriod: the maximum number of failovers, and the period in hours.'
    '# AutoFailbackType 1: it returns to its preferred owner, from the hour FailbackWindowStart to FailbackWindowEnd.'
    '# ColdStartSetting 1: it stays off when the cluster starts. LockedFromMoving 1: nobody may move it.'
    '# DefaultMoveType: 0 turned off, 1 saved, 2 and 3 shut down, else live. Omitted settings have their defaults.'
    'vms:'
    $Groups | Where-Object { "$($_.GroupType)" -eq 'VirtualMachine' } | ForEach-Object { Format-Vm $_ } |
        ForEach-Object { "  $_" }
    ''
    '# The other roles, with the same fields and their resources. They take no memory.'
    'groups:'
    $Groups | Where-Object { "$($_.GroupType)" -ne 'VirtualMachine' } | ForEach-Object { "  $(Format-Role $_)" })

if (-not $Path) { return $lines }
[IO.File]::WriteAllLines($PSCmdlet.GetUnresolvedProviderPathFromPSPath($Path), [string[]] $lines)
