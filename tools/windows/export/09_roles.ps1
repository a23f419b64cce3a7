# ---- Roles ----

function Get-OwnerName([hashtable] $Of) {
    (Get-ClusterOwnerNode @Of @OfCluster).OwnerNodes | Where-Object { $_ } | ForEach-Object { Get-Name $_ } |
        Where-Object { $_ -in $NodeNames }
}

# Windows keeps the possible owners with each resource: the group may go where all of them may.
function Format-Rule([object] $Group) {
    foreach ($name in $GroupSettings.Keys) {
        $default, $highest = $GroupSettings[$name]
        Get-Number $Group $name | Where-Object { $_ -ne $default } |
            ForEach-Object { "${name}: $(Limit-Number $name $_ 0 $highest)" }
    }
    $possible = $NodeNames
    foreach ($resource in $ResourcesOf[$Group.Name]) {
        $possible = @(Get-OwnerName @{ Resource = $resource.Name } | Where-Object { $_ -in $possible })
    }
    if ($possible.Count -lt $NodeNames.Count) {
        Format-NameList PossibleOwners host @($possible + (Get-Name $Group.OwnerNode) | Select-Object -Unique)
    }
    Format-NameList PreferredOwners host @(Get-OwnerName @{ Group = $Group.Name })
    Get-Field $Group PreferredSite | Where-Object { $_ -in $Sites } | Select-Object -First 1 |
        ForEach-Object { "PreferredSite: $(Format-Name site $_)" }
    $classes = @(Get-Field $Group AntiAffinityClassNames) + $Apart[$Group.Name]
    Format-NameList AntiAffinityClassNames class @($classes | Where-Object { $_ })
    Format-NameList SameNodeRules rule $Together[$Group.Name]
}

# Group -> the names of the rules of this type that it is under.
function Get-RuleOfGroup([int] $Type) {
    $found = @{}
    foreach ($rule in $Rules | Where-Object { (Get-Number $_ RuleType) -eq $Type }) {
        foreach ($group in Get-Field $rule Groups) { $found["$group"] += @($rule.Name) }
    }
    $found
}

function Test-Type([object] $Resource, [string] $Type) { (Get-Name $Resource.ResourceType) -eq $Type }

function Get-ParameterTable([object] $Resource) {
    $parameters = @{}
    try { $Resource | Get-ClusterParameter -ErrorAction Stop | ForEach-Object { $parameters[$_.Name] = $_ } }
    catch { Write-Verbose "Get-ClusterParameter: $_" }
    $parameters
}

# Only addresses and disks need their type. $More has further fields.
function Format-Resource([object] $Resource, [string[]] $More) {
    Format-Entry (Format-Name resource $Resource.Name) @(
        if ($NetworkOfAddress.ContainsKey($Resource.Name)) { 'type: IP Address'; Format-NetworkOfAddress $Resource }
        if (Test-Type $Resource 'Physical Disk') { 'type: Physical Disk' }
        if ((Get-Word $Resource State) -ne 'Online') { 'state: offline' }
        $More)
}

function Format-CoreGroup {
    $default = $Networks | Where-Object { $_ -notin $OtherNetworks } | Select-Object -First 1
    $network = $NetworkOfAddress['Cluster IP Address']
    $entries = @(
        if ($HasNamedWitnessDisk) { Format-Entry (Format-Name resource (Get-Name $Witness)) 'type: Physical Disk' }
        if ($network -in $Networks -and $network -ne $default) {
            "Cluster IP Address: {Network: $(Format-Name network $network)}"
        })
    if ($entries) { Format-Entry 'Cluster Group' (Format-Entry resources $entries) }
}

# Returns the group's VMs, each with the private properties of its resource.
function Find-Vm([object] $Group) {
    foreach ($resource in $ResourcesOf[$Group.Name] | Where-Object { Test-Type $_ 'Virtual Machine' }) {
        $parameters = Get-ParameterTable $resource
        if ($parameters['VmId']) { $vm = $VmOfId["$($parameters['VmId'].Value)".Trim('{}')] }
        else {
            # Get-ClusterParameter does not take the deserialized objects of PowerShell 7.
            Add-Gap ('VMs were matched with their roles by name, and their DefaultMoveType is unknown. ' +
                'Windows PowerShell 5.1 can read both')
            $vm = $Vms | Where-Object {
                $_.ComputerName -eq (Get-Name $Group.OwnerNode) -and $_.IsClustered -and -not $HasRole["$($_.Id)"] -and
                ($Group.Name -eq $_.Name -or
                    $resource.Name -match "^(Virtual Machine|SCVMM) $([regex]::Escape($_.Name))$")
            } | Select-Object -First 1
        }
        if (-not $vm) { continue }
        $HasRole["$($vm.Id)"] = $true
        @{ Vm = $vm; Parameters = $parameters }
    }
}

function Format-Processor([object] $Vm, [string] $Name) {
    if (Get-Field (Read-Optional Get-VMProcessor @{ VM = $Vm }) CompatibilityForMigrationEnabled) {
        'processor-compatibility: true'
    }
    elseif ($HasMixedProcessors -and $Vm.IsClustered) {
        Add-Gap 'The nodes have different processors, which may prevent live migrations that whatif shows' $Name
    }
}

function Find-GapOfDevice([object] $Vm, [string] $Name) {
    $devices = @(Get-Field $Vm FibreChannelHostBusAdapters) +
        @(Get-Field $Vm HardDrives | ForEach-Object { Get-Field $_ DiskNumber }) +
        @('Get-VMAssignableDevice', 'Get-VMGpuPartitionAdapter' | ForEach-Object { Read-Optional $_ @{ VM = $Vm } })
    if ($devices.Count) { Add-Gap 'A VM uses devices of its host, which other nodes may lack' $Name }
    if (Read-Optional Get-VMSecurity @{ VM = $Vm } | Where-Object { Get-Field $_ TpmEnabled }) {
        Add-Gap 'A VM with a virtual TPM starts only on nodes that have its certificates' $Name
    }
}

# $Group is null for a VM without a role.
function Format-Vm([object] $Vm, [string] $Name, [object] $Group, [string[]] $More) {
    $state = Get-Word $Vm State
    if ($Vm.IsClustered) { Find-GapOfDevice $Vm $Name }
    $hasDisk = $Group -and ($ResourcesOf[$Group.Name] | Where-Object { Test-Type $_ 'Physical Disk' })
    Format-Entry (Format-Text $Name) @(
        "owner: $(Format-Name host $Vm.ComputerName)"
        "memory: $(Format-Size $Vm.MemoryStartup)"
        if (-not $Vm.MemoryAssigned) { if ($state -match 'Saved') { 'state: saved' } else { 'state: off' } }
        elseif ($state -match '^Paused') { 'state: paused' }
        if ($Vm.MemoryAssigned -notin 0, $Vm.MemoryStartup) { "MemoryAssigned: $(Format-Size $Vm.MemoryAssigned)" }
        if (-not $Group -and -not $Vm.IsClustered) { 'clustered: false' }
        Format-Storage $Vm $Name $hasDisk
        Get-MajorVersion $Vm | Where-Object { $_ -ne 9 } | ForEach-Object { "ConfigurationVersion: $_" }
        Format-Adapter $Vm $Name
        Format-Processor $Vm $Name
        if ($Group) { Format-Rule $Group }
        $More)
}

# The first VM of a group has the group's name. Further VMs are kept with it by a rule.
function Format-VmRole([object] $Group, [object[]] $Found) {
    if ($Found.Count -gt 1) {
        $Together[$Group.Name] += @($Group.Name)
        Add-Gap 'The VMs of one role are written as separate roles that prefer one node' (Get-NameInFile vm $Group.Name)
    }
    $name = Get-NameInFile vm $Group.Name
    $entries = @($ResourcesOf[$Group.Name] |
            Where-Object { $NetworkOfAddress.ContainsKey($_.Name) -or (Test-Type $_ 'Physical Disk') } |
            ForEach-Object { Format-Resource $_ @() })
    foreach ($one in $Found) {
        if (-not $name) { $name = Get-NameInFile vm $one.Vm.Name "$($one.Vm.Id)" }
        Format-Vm $one.Vm $name $Group @(Get-Number $one.Parameters['DefaultMoveType'] Value |
                Where-Object { $_ -ne $None } | ForEach-Object { "DefaultMoveType: $_" }
            if ($entries) { Format-Entry resources $entries })
        $name = $entries = $null
    }
}

function Format-Role([object] $Group) {
    $entries = foreach ($resource in $ResourcesOf[$Group.Name]) {
        $expression = Read-Optional Get-ClusterResourceDependency (@{ Resource = $resource.Name } + $OfCluster) |
            ForEach-Object { Get-Field $_ DependencyExpression }
        $parts = [regex]::Split("$expression", '(?<=\[)(.+?)(?=\](?:[ )]|$))')
        for ($i = 1; $i -lt $parts.Count; $i += 2) { $parts[$i] = Get-NameInFile resource $parts[$i] }
        Format-Resource $resource @(if ($parts.Count -gt 1) { "dependencies: $(Format-Text (-join $parts))" })
    }
    Format-Entry (Format-Name vm $Group.Name) @(
        "owner: $(Format-Name host (Get-Name $Group.OwnerNode))"
        Format-Rule $Group
        Format-Entry resources @($entries))
}

function Format-Configuration {
    foreach ($rule in $Rules | Where-Object { (Get-Number $_ RuleType) -in 1, 3 }) {
        Format-Entry (Format-Text "affinity_rule/$(Get-NameInFile siterule $rule.Name)") @(
            "RuleType: $(Get-Number $rule RuleType)"
            Format-NameList Groups vm @(Get-Field $rule Groups | Where-Object { $_ -in $GroupNames }))
    }
    foreach ($set in Read-Optional Get-ClusterGroupSet $OfNode) {
        Format-Entry (Format-Text "group_set/$(Get-NameInFile set $set.Name)") @(
            Format-NameList Groups vm @(Get-Field $set GroupNames | Where-Object { $_ -in $GroupNames })
            Format-NameList Providers set @(Get-Field $set ProviderNames | Where-Object { $_ })
            Get-Number $set IsGlobal | ForEach-Object { "IsGlobal: $_" }
            Get-Number $set StartupCount | ForEach-Object { "StartupCount: $_" }
            Get-Number $set StartupDelay | ForEach-Object { "StartupDelay: $(Limit-Number StartupDelay $_ 0 86400)" })
    }
}

function Format-Gap {
    foreach ($text in $Gaps.Keys) {
        $names = @($Gaps[$text] | Select-Object -Unique)
        $shown = @($names | Select-Object -First 5) + @(if ($names.Count -gt 5) { "and $($names.Count - 5) more" })
        if ($names) { "${text}: $($shown -join ', ')." } else { "$text." }
    }
}
