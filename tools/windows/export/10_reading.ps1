# ---- Reading ----

if ($Record) { $Anonymize = $true }
$OfCluster = if ($Cluster) { @{ Cluster = $Cluster } } else { @{} }
$TheCluster = if ($Cluster) { Get-Cluster -Name $Cluster } else { Get-Cluster }
$Nodes = @(Get-ClusterNode @OfCluster | Sort-Object { [int] $_.Id })
$NodeNames = @($Nodes | ForEach-Object { $_.Name })
$UpNodes = @($Nodes | Where-Object { (Get-Word $_ State) -in 'Up', 'Paused' })
$UpNames = @($UpNodes | ForEach-Object { $_.Name })
$NodeNames | ForEach-Object { $null = Get-NameInFile host $_ }
if ($Record) { return Write-Result (Get-RecordRow | ConvertTo-Csv -NoTypeInformation) }
$OfNode = if ($Cluster) { @{ CimSession = $UpNames[0] } } else { @{} }
$SiteOf = Get-SiteOfNode
$Sites = @($NodeNames | ForEach-Object { $SiteOf[$_] } | Where-Object { $_ } | Select-Object -Unique)
$Rules = @(Read-Optional Get-ClusterAffinityRule $OfNode | Where-Object { $_.Enabled })
$Apart = Get-RuleOfGroup $NumberOfWord.DifferentNode
$Together = Get-RuleOfGroup $NumberOfWord.SameNode
if ($Apart.Count -and -not (Get-Number $TheCluster ClusterEnforcedAntiAffinity)) {
    Add-Gap ('Where whatif shows that anti-affinity is violated, ' +
        'an affinity rule of Windows may keep the VM offline instead')
}
$Resources = @(Get-ClusterResource @OfCluster)
$ResourcesOf = @{}
foreach ($resource in $Resources) { $ResourcesOf[(Get-Name $resource.OwnerGroup)] += @($resource) }
$Witness = (Get-ClusterQuorum @OfCluster).QuorumResource
$Witness = @($Resources | Where-Object { $_.Name -eq (Get-Name $Witness) }) + $Witness | Select-Object -First 1
$WitnessKind = Format-Witness $Witness
# The disk witness of failsim brings a resource of this name.
$HasNamedWitnessDisk = $WitnessKind -eq 'disk' -and (Get-Name $Witness) -ne 'Cluster Disk 1'
if ($HasNamedWitnessDisk) { $null = Get-NameInFile resource 'Cluster Disk 1' '/built-in' }
$AllNetworks = @(Get-ClusterNetwork @OfCluster)
$RoleOf = @{}
foreach ($network in $AllNetworks) { $RoleOf[$network.Name] = Get-Number $network Role }
$Interfaces = @(Read-Optional Get-ClusterNetworkInterface $OfCluster)
$NetworkOfAddress = @{}
foreach ($resource in $Resources | Where-Object { (Get-Name $_.ResourceType) -in 'IP Address', 'IPv6 Address' }) {
    $NetworkOfAddress[$resource.Name] = "$(Get-Field (Get-ParameterTable $resource)['Network'] Value)"
}
$Machines = @{}
$Switches = @{}  # node -> the names of its switches
$AllSwitches = @(foreach ($name in $UpNames) {
        $Machines[$name] = Get-VMHost -ComputerName $name
        foreach ($one in Get-VMSwitch -ComputerName $name) {
            $Switches[$name] += @($one.Name)
            @{ Node = $name; Name = $one.Name; Type = Get-Word $one SwitchType
                Networks = @(Get-NetworkOfSwitch $one $name) }
        }
    })
$Networks = @(Select-Network $AllNetworks)
$OtherNetworks = @($Networks | Where-Object { $RoleOf[$_] -ne $NumberOfWord.ClusterAndClient })
$HasPool = [bool] (Get-Number $TheCluster S2DEnabled)
$VirtualDisks = @(if ($HasPool) { Read-Optional Get-VirtualDisk $OfNode })
$ScaleUnits = @(if ($HasPool) { Read-Optional Get-StorageFaultDomain (@{ Type = 'StorageScaleUnit' } + $OfNode) })
if ($HasPool -and $Sites) { Add-Gap 'All sites are written as one storage pool, without Storage Replica' }
$SharedVolumes = @(Read-Optional Get-ClusterSharedVolume $OfCluster)
$LostPaths = @(Read-Optional Get-ClusterSharedVolumeState $OfCluster |
        Where-Object { (Get-Word $_ BlockRedirectedIOReason) -match 'NoDiskConnectivity' })
$Vms = @(Get-VM -ComputerName $UpNames)
$VmOfId = @{}
foreach ($vm in $Vms) { $VmOfId["$($vm.Id)"] = $vm }
$HasRole = @{}  # by the ID of a VM
$OfStorage = 'Cluster', 'AvailableStorage', 'ClusterSharedVolume', 'ClusterStoragePool'
$Groups = @(Get-ClusterGroup @OfCluster | Where-Object {
        -not $_.IsCoreGroup -and (Get-Word $_ GroupType) -notin $OfStorage -and (Get-Name $_.OwnerNode) -in $UpNames
    })
$GroupNames = @($Groups | ForEach-Object { $_.Name })
$GroupNames | ForEach-Object { $null = Get-NameInFile vm $_ }
$HasMixedProcessors = Test-MixedProcessor
$WrittenPaths = @{}
$VmNames = @{}
foreach ($one in $Groups + $Vms) { $VmNames[$one.Name] = $true }

$roleLines = @()
$vmLines = @(
    foreach ($group in $Groups) {
        $found = @(Find-Vm $group)
        if ($found) { Format-VmRole $group $found; continue }
        if ((Get-Word $group GroupType) -eq 'VirtualMachine') {
            Add-Gap 'The VM of a role was not found, so the role takes no memory' (Get-NameInFile vm $group.Name)
        }
        $roleLines += Format-Role $group
    }
    foreach ($vm in $Vms | Where-Object { -not $HasRole["$($_.Id)"] }) {
        $name = Get-NameInFile vm $vm.Name "$($vm.Id)"
        if ($vm.IsClustered) {
            Add-Gap 'The role of a clustered VM was not found, so its placement rules are missing' $name
        }
        Format-Vm $vm $name $null @()
    })
$Volumes = @(if ($Called.ContainsKey('volume')) { $Called.volume.get_Keys() | Sort-Object { $Called.volume[$_] } })
