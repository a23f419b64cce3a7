# ---- The cluster and its nodes ----

# Node -> its site; empty unless failsim can have these sites.
function Get-SiteOfNode {
    $domains = @{}
    foreach ($domain in Read-Optional Get-ClusterFaultDomain $OfNode) { $domains[$domain.Name] = $domain }
    $found = @{}
    foreach ($node in $Nodes) {
        $domain = $domains[$node.Name]
        while ($domain -and (Get-Word $domain Type) -ne 'Site') { $domain = $domains["$($domain.ParentName)"] }
        if ($domain) { $found[$node.Name] = $domain.Name }
    }
    $sizes = @($found.Values | Group-Object | ForEach-Object { $_.Count })
    if ($sizes.Count -le 1) { return @{} }
    $fits = $sizes.Count -le $MostOfEach -and -not ($sizes | Where-Object { $_ * $sizes.Count -gt 64 })
    if ($fits -and $found.Count -eq $Nodes.Count) { return $found }
    Add-Gap ('The sites are left out, so the loss of a site is not analyzed: ' +
        'there are too many, one is too large, or a node is in none')
    @{}
}

function Format-Witness([object] $Resource) {
    if (-not $Resource) { return 'none' }
    $state = Get-Word $Resource State
    if (-not $state) { Add-Gap 'The state of the witness is unknown, and it is written as healthy' }
    elseif ($state -ne 'Online') { Add-Gap "The witness is $state, so the file has none"; return 'none' }
    switch (Get-Name (Get-Field $Resource ResourceType)) {
        'Physical Disk' { 'disk' }
        'Cloud Witness' { 'cloud' }
        default { 'share' }
    }
}

function Format-Profile {
    $build = Get-Number $UpNodes[0] BuildNumber
    $releases = [ordered] @{ '2025' = 26100; '2022' = 20348; '2019' = 17763; '2016' = 14393; '2012R2' = 9600 }
    $releases.Keys | Where-Object { $build -ge $releases[$_] } | Select-Object -First 1 |
        ForEach-Object { "profile: '$_'  # the release of Windows Server whose defaults apply" }
}

function Format-Setting {
    foreach ($name in $ClusterSettings.Keys) {
        $lowest, $highest, $meaning = $ClusterSettings[$name]
        foreach ($value in Get-Number $TheCluster $name) {
            "${name}: $(Limit-Number $name $value $lowest $highest)  # $meaning"
        }
    }
    if ($HasPool) { 'S2DEnabled: 1  # the volumes are on the disks of the nodes (Storage Spaces Direct)' }
    foreach ($site in Get-Field $TheCluster PreferredSite | Where-Object { $_ -in $Sites }) {
        "PreferredSite: $(Format-Name site $site)  # keeps quorum when the sites are partitioned"
    }
    foreach ($node in $Nodes | Where-Object { $_.Id -eq (Get-Number $TheCluster LowerQuorumPriorityNodeId) }) {
        "LowerQuorumPriorityNodeId: $(Format-Name host $node.Name)  # loses its vote to break a tie"
    }
}

# The memory that VMs can have is what they have now and what is available. Windows itself uses the rest.
function Get-NodeMemory([string] $Node) {
    $capacity = [int64] $Machines[$Node].MemoryCapacity
    $available = @(Read-Optional Get-VMHostNumaNode @{ ComputerName = $Node } |
            ForEach-Object { Get-Number $_ MemoryAvailable })
    $assigned = [int64] 0
    foreach ($vm in $Vms | Where-Object { $_.ComputerName -eq $Node }) { $assigned += $vm.MemoryAssigned }
    $usable = if ($available) {
        [math]::Min($capacity, $assigned + [int64] ($available | Measure-Object -Sum).Sum * 1MB)
    }
    else { $capacity }
    # failsim subtracts RootMemoryReserved from the node's memory.
    $reserved = Get-Number $TheCluster RootMemoryReserved | Where-Object { $_ -ne $None } |
        ForEach-Object { [math]::Max($_, 64) * 1MB }
    [math]::Max([math]::Min($capacity, $usable + [int64] $reserved), $assigned + [int64] $reserved)
}

# A node that is Down cannot be asked, so it is described like the smallest one that is Up.
function Format-Node([object] $Node) {
    $asked = $Node.Name
    if ($asked -notin $UpNames) {
        $gap = 'A node that is not Up is written as Down, equipped like the smallest node, and without its roles'
        Add-Gap $gap (Get-NameInFile host $Node.Name)
        $asked = $UpNames | Sort-Object { $Machines[$_].MemoryCapacity } | Select-Object -First 1
    }
    $versions = @(Read-Optional Get-VMHostSupportedVersion @{ ComputerName = $asked } |
            ForEach-Object { Get-MajorVersion $_ } | Where-Object { $_ -lt 254 } | Sort-Object)
    Format-Entry (Format-Name host $Node.Name) @(
        "memory: $(Format-Size (Get-NodeMemory $asked))"
        if ($Sites) { "site: $(Format-Name site $SiteOf[$Node.Name])" }
        if ($asked -ne $Node.Name) { 'state: down' } elseif ((Get-Word $Node State) -eq 'Paused') { 'state: paused' }
        if ($asked -eq $Node.Name -and (Test-StorageMaintenance $Node)) { 'StorageMaintenanceMode: 1' }
        if ($Node.NodeWeight -eq 0) { 'NodeWeight: 0' }
        if (-not $Machines[$asked].VirtualMachineMigrationEnabled) { 'EnableVirtualSystemMigration: 0' }
        if ($versions -and $versions[0] -ne 5) { "ConfigurationVersionMinimum: $($versions[0])" }
        if ($versions -and $versions[-1] -ne 12) { "ConfigurationVersionMaximum: $($versions[-1])" }
        Format-NameList VirtualSwitches switch $Switches[$asked])
}

function Get-MajorVersion([object] $Object) {
    if ("$(Get-Field $Object Version)" -match '^\d+') { [math]::Min([math]::Max([int] $Matches[0], 5), 255) }
}

function Test-MixedProcessor {
    $processors = @(foreach ($name in $UpNames) {
            Read-Optional Get-CimInstance @{ ClassName = 'Win32_Processor'; ComputerName = $name } |
                ForEach-Object { Get-Name $_ }
        })
    @($processors | Sort-Object -Unique).Count -gt 1
}
