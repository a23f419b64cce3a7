# The Hyper-V cmdlets that provisioning tools use.
Describe 'Provisioning' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
        $vm = New-VM made -MemoryStartupBytes 16MB -Generation 2 -NewVHDPath made.vhdx -BootDevice CD
        $null = $vm | Add-ClusterVirtualMachineRole
    }
    AfterAll { Remove-VM made -Force -ComputerName (Get-ClusterGroup made).OwnerNode }

    It 'reads back the settings that have no effect' {
        Set-VM made -LockOnDisconnect On -CheckpointFileLocation D:\points -AutomaticCriticalErrorActionTimeout 5
        Set-VMProcessor made -HwThreadCountPerCore 2
        Set-VMNetworkAdapter made -PortMirroring Source -NotMonitoredInCluster $true -MaximumBandwidth 100MB
        Set-VMNetworkAdapterVlan made -Trunk -NativeVlanId 1 -AllowedVlanIdList 2-9
        "$($vm.LockOnDisconnect) $($vm.SnapshotFileLocation) $($vm.AutomaticCriticalErrorActionTimeout)" |
            Should -Be 'On D:\points 5'
        (Get-VMProcessor made).HwThreadCountPerCore | Should -Be 2
        $adapter = Rename-VMNetworkAdapter made uplink -Passthru
        "$adapter $($adapter.PortMirroringMode) $($adapter.ClusterMonitored) $($adapter.VlanSetting.OperationMode)" |
            Should -Be 'uplink Source False Trunk'
        ($adapter | Get-VMNetworkAdapterVlan).VlanList | Should -Be '1,2-9'
        $adapter.VlanSetting.AllowedVlanIdList | Should -Be (2..9)
        (Get-VM old -ComputerName node-3 | ForEach-Object { Get-VMHost -CimSession $_.CimSession }).Name |
            Should -Be node-3
        $adapter.BandwidthSetting.MaximumBandwidth | Should -Be 100MB
        { Set-VM made -SmartPagingFilePath 'a|LockOnDisconnect=Off' } | Should -Throw "*cannot contain '|'*"
    }

    It 'has a boot order, and drives that change their place' {
        (Get-VMFirmware made).BootOrder.Device.Name -replace ' on .*' | Should -Be 'DVD Drive', 'Hard Drive', 'uplink'
        (Set-VMFirmware made -FirstBootDevice (Get-VMNetworkAdapter made) -Passthru).BootOrder.BootType |
            Should -Be Network, Drive, Drive
        (Set-VMFirmware made -BootOrder (Get-VMDvdDrive made) -Passthru).BootOrder.Device.Name | Should -BeLike 'DVD*'
        { Set-VMFirmware made -FirstBootDevice (Get-VMNetworkAdapter web) } |
            Should -Throw '*not a drive or an adapter*'
        $null = New-VHD extra.vhdx 1GB -LogicalSectorSizeBytes 4096
        $drive = Add-VMHardDiskDrive made -Path extra.vhdx -MinimumIOPS 10 -Passthru
        { $drive | Set-VMHardDiskDrive -ToControllerLocation 0 } | Should -Throw
        $drive = $drive | Set-VMHardDiskDrive -ToControllerLocation 7 -MaximumIOPS 500 -Passthru
        $drive.ControllerLocation, $drive.MinimumIOPS, $drive.MaximumIOPS, (Get-VHD extra.vhdx).LogicalSectorSize |
            Should -Be 7, 10, 500, 4096
        (Get-VMScsiController made).Drives | Should -HaveCount 3
        "$((Convert-VHD extra.vhdx extra.vhd -VHDType Fixed -Passthru).VhdType)" | Should -Be 'Fixed'
        Test-VHD extra.vhd | Should -BeTrue
        $null = Invoke-Failsim disk delete extra.vhd
    }

    It 'has a BIOS, a DVD drive and ports in generation 1' {
        $first = New-VM first 16MB -NewVHDPath first.vhdx -BootDevice VHD
        "$((Get-VMBios first).StartupOrder) $($first.DVDDrives.ControllerNumber)" |
            Should -Be 'IDE CD LegacyNetworkAdapter Floppy 1'
        (Set-VMBios first -EnableNumLock -Passthru).NumLockEnabled | Should -BeTrue
        { Get-VMBios made } | Should -Throw '*has no BIOS*'
        Set-VMComPort first 2 \\.\pipe\debug
        $first.ComPort1.Path, $first.ComPort2.Path | Should -Be '', \\.\pipe\debug
        (Set-VMVideo first Single 800 600 -Passthru).VerticalResolution | Should -Be 600
        $drive = Add-VMScsiController first -Passthru | Add-VMHardDiskDrive -Path second.vhdx -Passthru
        "$($drive.ControllerType) $($drive.ControllerNumber)" | Should -Be 'SCSI 1'
        { Remove-VMScsiController first 1 } | Should -Throw '*Remove the drives*'
        $drive | Remove-VMHardDiskDrive
        Remove-VMScsiController first 1
        Get-VMScsiController first | Should -HaveCount 1
        1..3 | ForEach-Object { "$((Add-VMHardDiskDrive first -Path "more$_.vhdx" -Passthru).ControllerType)" } |
            Should -Be IDE, IDE, SCSI
        (Set-VMFloppyDiskDrive first -Path $null -Passthru).Name | Should -Be 'Diskette Drive'
        { Set-VMFloppyDiskDrive first boot.vfd } | Should -Throw '*not simulated*'
        Remove-VM first -Force
    }

    It 'meters a VM, and waits for its guest' {
        { Measure-VM web } | Should -Throw '*not enabled*'
        Enable-VMResourceMetering web
        (Measure-VM web).AverageMemoryUsage | Should -Be 16
        Disable-VMResourceMetering web
        (Wait-VM web -Passthru).ResourceMeteringEnabled | Should -BeFalse
        { Wait-VM made -Timeout 1 } | Should -Throw '*not responded in time*'
    }

    It 'moves the files of a VM to the given folders, and merges disks' {
        $root, $moved = 'C:\ClusterStorage\Volume1', (New-LabVM moved)
        Move-VMStorage moved $root\new
        $moved.Path, $moved.HardDrives.Path | Should -Be $root\new, "$root\new\Virtual Hard Disks\moved.vhdx"
        Move-VMStorage moved -Vhds @{ SourceFilePath = $moved.HardDrives.Path; DestinationFilePath = "$root\base.vhdx" }
        $moved.Path, $moved.HardDrives.Path | Should -Be $root\new, $root\base.vhdx
        (New-VHD top.vhdx -ParentPath base.vhdx | Merge-VHD -Passthru).Path | Should -Be $root\base.vhdx
        { Get-VHD top.vhdx } | Should -Throw '*not an existing*'
        { Merge-VHD base.vhdx } | Should -Throw '*not a differencing disk*'
        (Remove-VM moved -Force -Passthru).Name | Should -Be moved
    }

    It 'stores NAT networks, firewall rules and exclusions for each node' {
        $null = New-NetNat 'a/b;c=*' -InternalIPInterfaceAddressPrefix 10.0.0.0/24
        (Get-NetNat).Name, @(Get-NetNat -CimSession node-2).Count | Should -Be 'a/b;c=*', 0
        $mapping = @{ NatName = 'a/b;c=*'; ExternalIPAddress = '0.0.0.0/24'; InternalIPAddress = '10.0.0.2' }
        $web = Add-NetNatStaticMapping @mapping -Protocol tcp -ExternalPort 8080 -InternalPort 80
        "$($web.StaticMappingID) $($web.Protocol) $($web.ExternalIPAddress) $($web.InternalPort)" |
            Should -Be '0 TCP 0.0.0.0 80'
        { Add-NetNatStaticMapping @mapping -Protocol TCP -ExternalPort 8080 } | Should -Throw '*exists*'
        { Add-NetNatStaticMapping @mapping -Protocol TCP -ExternalPort 1 -CimSession node-2 } |
            Should -Throw '*no NAT network*'
        $null = Add-NetNatStaticMapping @mapping -Protocol UDP -ExternalPort 8080
        $web | Remove-NetNatStaticMapping -Confirm:$false
        Get-NetNatStaticMapping | ForEach-Object { "$($_.StaticMappingID) $($_.InternalPort)" } | Should -Be '1 8080'
        Get-NetNat | Remove-NetNat
        @(Get-NetNat; Get-NetNatStaticMapping) | Should -BeNullOrEmpty
        New-NetFirewallRule -DisplayName probe -LocalPort 80, 443 -CimSession node-2 | Disable-NetFirewallRule
        $disabled = Get-NetFirewallRule -Enabled False -CimSession node-2
        ($disabled | Where-Object DisplayGroup -NotLike Hyper-V*).LocalPort | Should -Be 80, 443
        Set-NetFirewallProfile Public -Enabled False
        (Get-NetFirewallProfile).Enabled | Should -Be $true, $true, $false
        Add-MpPreference -ExclusionPath C:\a, C:\b
        Remove-MpPreference -ExclusionPath c:\A
        (Get-MpPreference).ExclusionPath | Should -Be C:\b
        $protector = New-HgsGuardian own -GenerateCertificates | New-HgsKeyProtector
        Set-VMKeyProtector old -ComputerName node-3 -KeyProtector $protector.RawData
        (Get-VMSecurity old -ComputerName node-3).HasKeyProtector | Should -BeTrue
    }

    It 'records when the signatures of Defender were updated' {
        $before = (Get-Date).AddMilliseconds(-1)
        Update-MpSignature -CimSession node-2
        $first, $second = Get-MpComputerStatus -CimSession node-1, node-2
        $first.AntivirusSignatureLastUpdated | Should -Be (Get-CimInstance Win32_OperatingSystem).LastBootUpTime
        $second.AntivirusSignatureLastUpdated | Should -BeGreaterThan $before
    }

    It 'keeps the state of an extension with its switch' {
        $switch = New-VMSwitch filtered -SwitchType Private
        $switch.Extensions.Enabled | Should -Be $false, $false, $true
        (Enable-VMSwitchExtension -VMSwitchName filtered -Name '*Filtering*').Running | Should -BeTrue
        $null = $switch | Get-VMSwitchExtension -Name *Capture | Disable-VMSwitchExtension
        { $switch | Enable-VMSwitchExtension other } | Should -Throw '*no extension*'
        Rename-VMSwitch filtered renamed
        (Get-VMSwitchExtension renamed).Enabled | Should -Be $true, $false, $false
        Get-VMNetworkAdapter -ManagementOS | Should -BeNullOrEmpty
        Remove-VMSwitch renamed -Force
    }

    It 'reports a full volume and a stopped node as health faults' {
        { Get-HealthFault } | Should -Throw '*Enable-ClusterS2D*'
        Enable-ClusterS2D
        Get-HealthFault | Should -BeNullOrEmpty
        $null = New-Volume -FriendlyName tight -Size 1GB
        $null = New-VHD C:\ClusterStorage\tight\large.vhdx 850MB -Fixed
        $null = Invoke-Failsim node stop node-3
        Get-HealthFault | ForEach-Object { "$($_.FaultType) $($_.PerceivedSeverity)" } |
            Should -Be 'Microsoft.Health.FaultType.Server.Down Critical',
                'Microsoft.Health.FaultType.Volume.Capacity Minor'
        $null = Invoke-Failsim node start node-3
        $null = Invoke-Failsim disk delete C:\ClusterStorage\tight\large.vhdx
        $null = Invoke-Failsim volume remove tight
        Disable-ClusterS2D
    }

    It 'repeats the change of a list that another client has changed meanwhile' {
        $global:Error.Clear()
        & (Get-Module Failsim) {
            Update-ListProperty (Get-Connection) node/node-3 Shares {
                param([object] $shares)
                if (-not $shares) { $null = failsim property set node/node-3 Shares theirs=C:\ }
                $shares + 'mine=C:\'
            }
        }
        (Get-SmbShare -Special $false -CimSession node-3).Name | Should -Be theirs, mine
        $global:Error | Should -BeNullOrEmpty
    }

    It 'repeats the change of a VM setting that another client has changed meanwhile' {
        $raced = New-VM raced -MemoryStartupBytes 16MB
        & (Get-Module Hyper-V) {
            param([object] $machine)
            Update-PassiveSetting $machine {
                param([hashtable] $hardware)
                $count = $hardware.ports.scsi_controllers
                if ($count -eq 1) { $null = failsim vm set raced --settings ScsiControllers=2 }
                @{ ScsiControllers = $count }, @{ ScsiControllers = $count + 1 }
            }
        } $raced
        Get-VMScsiController $raced | Should -HaveCount 3
        Remove-VM $raced -Force
    }

    It 'gives each network its own subnet, and copies states as words' {
        (Get-ClusterNetwork)[1].Address | Should -Be 198.18.2.0
        (Get-VMHost 198.18.2.3).Name | Should -Be node-3
        (Invoke-Command node-2 { Get-ClusterGroup web }).State -ne 'Online' | Should -BeFalse
    }

    It 'keeps the state of a replication, from which its health follows' {
        { Suspend-VMReplication made } | Should -Throw '*not enabled*'
        $enabled = Enable-VMReplication made far.example 80 Kerberos -ReplicationFrequencySec 30 -Passthru
        $enabled.LastReplicationTime | Should -BeNullOrEmpty
        $started = Start-VMInitialReplication made -Passthru
        "$started $($started.State) $($started.Health) $($started.ReplicaServer) $($vm.ReplicationMode)" |
            Should -Be 'made Replicating Normal far.example Primary'
        $started.LastReplicationTime | Should -BeGreaterThan $vm.CreationTime.AddSeconds(-1)
        Get-VMReplication -ReplicationHealth Critical | Should -BeNullOrEmpty
        $null = Invoke-Failsim vm set made --settings ReplicationState=Error
        (Get-VMReplication -ReplicationHealth Critical | Resume-VMReplication -Passthru).Health | Should -Be Normal
        Remove-VMReplication made
        Measure-VMReplication | Should -BeNullOrEmpty
    }

    It 'stores further settings of a host, and shows the port of an adapter in WMI' {
        (Set-VMReplicationServer $true -KerbAuthPort 8080 -ComputerName node-3 -Passthru).ComputerName |
            Should -Be node-3
        (Get-VMReplicationServer node-2, node-3).KerberosAuthenticationPort | Should -Be 80, 8080
        (Get-VMReplicationServer node-3 | ForEach-Object { "$($_.RepEnabled) $($_.AuthType) $($_.KerbAuthPort)" }) |
            Should -Be 'True Kerberos 8080'
        (Set-VMHost -ResourceMeteringSaveInterval 02:00:00 -Passthru).ResourceMeteringSaveInterval.Hours | Should -Be 2
        Add-VMMigrationNetwork 10.1.0.0/16 7
        (Get-VMMigrationNetwork 10.*).Priority | Should -Be 7
        (Set-VMMigrationNetwork 10.1.0.0/16 10.2.0.0/16 -Passthru).Priority | Should -Be 7
        Set-VMMigrationNetwork 10.* -NewPriority 0
        (Get-VMMigrationNetwork -Priority 0).Subnet | Should -Be 10.2.0.0/16
        (Remove-VMMigrationNetwork 10.* -Passthru).Subnet | Should -Be 10.2.0.0/16
        $team = New-VMSwitch teamed -NetAdapterName (Get-NetAdapter -Physical).Name -EnableEmbeddedTeaming $true
        (Set-VMSwitchTeam teamed -LoadBalancingAlgorithm Dynamic -Passthru).Name | Should -Be teamed
        (Get-VMSwitchTeam teamed).LoadBalancingAlgorithm | Should -Be Dynamic
        Add-VMNetworkAdapter made teamed tagged -Passthru | Set-VMNetworkAdapterVlan -VlanId 77
        $query = @{ Namespace = 'root/virtualization/v2'; Filter = 'AccessVlanId = 77' }
        $port = Get-CimInstance Msvm_EthernetSwitchPortVlanSettingData @query | Get-CimAssociatedInstance
        $port.InstanceID | Should -Be "$((Get-VMNetworkAdapter made tagged).Id)\C"
        $port.HostResource | Should -BeLike "*Name=?$($team.Id)?"
        (Get-CimInstance Msvm_Memory -Namespace root/virtualization/v2).NumberOfBlocks | Should -Be 16, 16
        Remove-VMNetworkAdapter made -SwitchName teamed
        Remove-VMSwitch teamed -Force
    }

    It 'degrades the pool of Storage Spaces Direct during the maintenance of one node' {
        { New-Volume -FriendlyName pooled -Size 1GB } | Should -Throw '*no such pool*'
        Enable-ClusterS2D
        (New-Volume -FriendlyName pooled -Size 1GB -StoragePoolFriendlyName S2D*).FileSystemType | Should -Be CSVFS_ReFS
        (Get-VirtualDisk pooled).FootprintOnPool | Should -Be 3GB
        { New-Volume -FriendlyName huge -Size 1PB } | Should -Throw '*insufficient free space*'
        $first, $second, $null = Get-StorageFaultDomain -Type StorageScaleUnit
        $first | Enable-StorageMaintenanceMode
        (Get-StoragePool -IsPrimordial $false | Get-PhysicalDisk -HealthStatus Warning).DeviceId |
            Should -Be (1000..1003)
        (Get-VirtualDisk pooled).OperationalStatus | Should -Be Degraded
        { $second | Enable-StorageMaintenanceMode } | Should -Throw '*node-1 are unavailable*'
        $first | Disable-StorageMaintenanceMode
        ($second | Get-PhysicalDisk).Count, (Get-StorageSubSystem Clu* | Get-StoragePool).HealthStatus |
            Should -Be 4, Healthy
        $second | Enable-StorageMaintenanceMode -ValidateVirtualDisksHealthy $false
        Repair-ClusterS2D; Repair-ClusterS2D -DisableStorageMaintenanceMode -Node node-1
        Get-PhysicalDisk -HealthStatus Warning | Should -HaveCount 4
        Repair-ClusterStorageSpacesDirect -DisableStorageMaintenanceMode
        (Get-PhysicalDisk).HealthStatus | Should -Not -Contain Warning
        (Get-ClusterSharedVolume).Name | Should -Be (Get-VirtualDisk).FriendlyName
        (Get-ClusterSharedVolume 'Cluster Disk 2').Name, (Get-Volume -FileSystemLabel 'Cluster Disk 2').FileSystemLabel,
            (Start-ClusterResource 'Cluster Disk 2').Name | Should -Be Volume1, Volume1, Volume1
        Disable-ClusterS2D
        { Repair-ClusterS2D } | Should -Throw '*not enabled*'
        Get-VirtualDisk | Should -BeNullOrEmpty
        $null = Invoke-Failsim volume remove pooled
    }

    It 'finds an integration service by its GUID, and the drives of a checkpoint' {
        $backup = Get-VMIntegrationService made | Where-Object Id -Match 5CED1297
        (Disable-VMIntegrationService $backup -Passthru).Name | Should -Be VSS
        $base, $point = $vm.HardDrives[0].Path, (Checkpoint-VM made -Passthru)
        ($point | Get-VMHardDiskDrive)[0].Path | Should -Be $base
        $point | Remove-VMSnapshot
        (Get-NetAdapter | Get-NetIPInterface)[0].Dhcp | Should -Be Disabled
        (Get-ClusterResource 'Cluster Name' | Get-ClusterParameter DnsSuffix).Value | Should -Be failsim.test
    }

    It 'needs a key protector for a TPM' {
        { Enable-VMTPM made } | Should -Throw '*no key protector*'
        Set-VMKeyProtector made -NewLocalKeyProtector
        Enable-VMTPM made
        (Get-VMSecurity made).TpmEnabled | Should -BeTrue
    }

    It 'writes to a differencing disk after each checkpoint' {
        $base = (Get-VMHardDiskDrive made)[0].Path
        $first, $second = 'a', 'b' | ForEach-Object { Checkpoint-VM made $_ -Passthru }
        $top = (Get-VMHardDiskDrive made)[0] | Get-VHD
        $top.Path | Should -Be ($base -replace '\.vhdx$', "_$($second.Id).avhdx")
        "$($top.VhdType) $((Get-VHD $top.ParentPath).ParentPath)" | Should -Be "Differencing $base"
        (Get-VMHardDiskDrive made)[0] | Set-VMHardDiskDrive -MaximumIOPS 100
        $first | Remove-VMSnapshot
        (Get-VHD $top.Path).ParentPath | Should -Be $base
        $second | Remove-VMSnapshot
        (Get-VMHardDiskDrive made)[0].Path | Should -Be $base
        { Get-VHD $top.Path } | Should -Throw -ErrorId 'ObjectNotFound,*'
    }

    It 'renames checkpoints, and removes them with their children' {
        'a', 'b', 'c' | ForEach-Object { Checkpoint-VM made $_ }
        Rename-VMCheckpoint made a first
        Remove-VMCheckpoint made b -IncludeAllChildSnapshots
        (Get-VMCheckpoint made).Name | Should -Be 'first'
        Remove-VMCheckpoint made
    }

    It 'is compared with a host, and moves to it' {
        $team = New-VMSwitch team -NetAdapterName (Get-NetAdapter)[0].Name -EnableEmbeddedTeaming $true -Notes first
        (Add-VMSwitchTeamMember team (Get-NetAdapter)[1].Name -Passthru).Name | Should -Be team
        (Get-VMSwitchTeam team).NetAdapterInterfaceDescription |
            Should -Be (Get-NetAdapter -Physical).InterfaceDescription
        (Get-VMNetworkAdapter -ManagementOS).MacAddress |
            Should -Be (Get-NetAdapter 'vEthernet (team)').PermanentAddress
        Set-VMSwitch team -AllowManagementOS $false
        Get-VMNetworkAdapter -ManagementOS | Should -BeNullOrEmpty
        Connect-VMNetworkAdapter made team
        Start-VM made -AsJob -Passthru | Receive-Job -Wait -AutoRemoveJob | ForEach-Object State | Should -Be 'Running'
        "$((Rename-VMSwitch $team lan -Passthru).Notes) $($vm.NetworkAdapters.SwitchName)" | Should -Be 'first lan'
        $vm.NetworkAdapters.IPAddresses | Should -Match '^10(\.\d+){3}$'
        (Compare-VM made node-3).Incompatibilities.Message | Should -BeLike '*lan*'
        { Move-VM made node-3 } | Should -Throw '*lan*'
        Disconnect-VMNetworkAdapter made
        Remove-VMSwitch lan -Force
        (Compare-VM made node-3).Incompatibilities | Should -BeNullOrEmpty
        (Move-VM made node-3 -Passthru).ComputerName | Should -Be 'node-3'
        $log = Get-WinEvent -FilterHashtable @{ LogName = '*VMMS-Admin'; Id = 20415, 20417 } -MaxEvents 1
        $log.Properties[0].Value | Should -Be 'made'
        $query = @{ Namespace = 'root/virtualization/v2'; Filter = "ElementName = 'made'" }
        $service = Get-CimInstance Msvm_ComputerSystem @query -ComputerName node-3 |
            Get-CimAssociatedInstance -ResultClassName Msvm_ShutdownComponent
        ($service | Invoke-CimMethod -MethodName InitiateShutdown -Arguments @{ Force = $true }).ReturnValue |
            Should -Be 0
        Wait-Until { $vm.State -eq 'Off' }
        ($vm | Update-VMVersion -Force -Passthru).Version | Should -Be '10.0'
    }

    It 'follows the settings of a host' {
        $before = Get-VMHost | Select-Object MaximumVirtualMachineMigrations, VirtualMachineMigrationPerformanceOption
        $migration = @{ MaximumVirtualMachineMigrations = 5; VirtualMachineMigrationPerformanceOption = 'SMB' }
        Set-VMHost -VirtualHardDiskPath E:\disks @migration
        Disable-VMMigration
        try {
            "$((Get-Cluster).MaximumParallelMigrations) $((Get-VMHost).VirtualMachineMigrationPerformanceOption)" |
                Should -Be '5 SMB'
            (New-VM other -NewVHDPath o.vhdx).HardDrives.Path | Should -Be 'E:\disks\o.vhdx'
            Remove-VM other -Force
            { Move-VM web node-2 } | Should -Throw '*migration*'
        }
        finally {
            Enable-VMMigration
            Set-VMHost -VirtualHardDiskPath '' `
                -MaximumVirtualMachineMigrations $before.MaximumVirtualMachineMigrations `
                -VirtualMachineMigrationPerformanceOption $before.VirtualMachineMigrationPerformanceOption
        }
    }

    It 'collects VMs and groups in VM groups' {
        $tier, $all = (New-VMGroup tier VMCollectionType), (New-VMGroup all ManagementCollectionType)
        (Add-VMGroupMember tier (Get-VM web, db) -Passthru).VMMembers.Name | Should -Be db, web
        Add-VMGroupMember $all -VMGroupMember $tier
        { Add-VMGroupMember all (Get-VM web) } | Should -Throw '*does not fit*'
        { Add-VMGroupMember tier (Get-VM web) } | Should -Throw '*already in*'
        { Add-VMGroupMember all -VMGroupMember $all } | Should -Throw '*contain itself*'
        Remove-VMGroupMember tier (Get-VM db)
        $tier | Rename-VMGroup -NewName front
        $nested = (Get-VMGroup -Id $all.Id).VMGroupMembers.VMMembers
        "$((Get-VM web).Groups.Name) $((Get-VM db).Groups.Count) $nested" | Should -Be 'front 0 web'
        Get-VMGroup | Remove-VMGroup -Force
        (Invoke-Failsim property get node/node-1 HostObjects).value | Should -Not -BeLike '*VMGroup*'
    }

    It 'reports the health of a guest in its Heartbeat service' {
        $status = {
            Get-VMIntegrationService web Heartbeat |
                ForEach-Object { "$($_.PrimaryStatusDescription)/$($_.SecondaryOperationalStatus)" }
        }
        & $status | Should -Be OK/Ok
        $null = Invoke-Failsim guest hang web
        & $status | Should -Be 'Lost Communication/'
        Stop-VM web -TurnOff
        & $status | Should -Be /
        Start-VM web
    }

    It 'knows the minimum size of a disk, and the processors at a checkpoint' {
        $own = Get-VM web | Get-VHD
        $own.MinimumSize | Should -Be $own.Size
        (New-VHD blank.vhdx 1GB).MinimumSize | Should -BeNullOrEmpty
        { Resize-VHD blank.vhdx -ToMinimumSize } | Should -Throw '*no partition*'
        $null = Invoke-Failsim disk delete blank.vhdx
        New-VM counted 16MB | Set-VM -ProcessorCount 3 -Passthru | Checkpoint-VM -SnapshotName three
        Set-VM counted -ProcessorCount 5
        (Get-VMSnapshot counted).ProcessorCount | Should -Be 3
        Remove-VM counted -Force
        (Get-VMHostNumaNodeStatus | Where-Object VMName -EQ web).MemoryUsed | Should -Be 16
    }

    It 'has counters and services' {
        $samples = (Get-Counter '\Hyper-V Dynamic Memory VM(*)\Physical Memory').CounterSamples |
            Sort-Object InstanceName
        "$($samples.InstanceName) $($samples.CookedValue)" | Should -Be 'db web 16 16'
        (Get-Counter '\Memory\Committed Bytes').CounterSamples.CookedValue | Should -Be 32MB
        (Get-Counter '\Hyper-V Virtual Storage Device(*-web.vhdx)\Latency').CounterSamples.InstanceName |
            Should -BeLike 'c:-clusterstorage-*'
        { Get-Counter '\Nothing\At All' } | Should -Throw '*not simulated*'
        (Get-SmbShare 'ADMIN$').Path | Should -Be 'C:\Windows'
        (Install-WindowsFeature Hyper-V).ExitCode | Should -Be 'NoChangeNeeded'
        (Get-Service vmms).Status | Should -Be 'Running'
        { Stop-Service vmms } | Should -Throw '*only with its node*'
        $system = Get-WmiObject Win32_OperatingSystem
        $system.ConvertToDateTime($system.LastBootUpTime) |
            Should -Be (Get-CimInstance Win32_OperatingSystem).LastBootUpTime
        $shop = @(Get-WmiObject -Namespace root/MSCluster MSCluster_ResourceGroup -Filter "Name = 'shop'")[0]
        $shop.GetRelated('MSCluster_Resource').Name | Should -Be disk, site
    }
}

Describe 'Security, replication and metering of a VM' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
        $null = New-VM guarded 16MB -Generation 2
    }
    AfterAll { Remove-VM guarded -Force }

    It 'disables the TPM, and keeps the other security settings' {
        Set-VMKeyProtector guarded -NewLocalKeyProtector
        Enable-VMTPM guarded
        (Set-VMSecurity guarded -EncryptStateAndVmMigrationTraffic $true -Passthru).TpmEnabled | Should -BeTrue
        Disable-VMTPM guarded
        $security = Get-VMSecurity guarded
        $security.TpmEnabled, $security.EncryptStateAndVmMigrationTraffic | Should -Be $false, $true
    }

    It 'lists a guardian until it is removed' {
        $null = New-HgsGuardian keeper -GenerateCertificates
        (Get-HgsGuardian keeper).Name | Should -Be keeper
        Remove-HgsGuardian keeper
        Get-HgsGuardian | Where-Object Name -EQ keeper | Should -BeNullOrEmpty
    }

    It 'changes a replication, and resets its statistics' {
        { Set-VMReplication guarded -ReplicationFrequencySec 900 } | Should -Throw '*not enabled*'
        Enable-VMReplication guarded far.example 80 Kerberos
        Set-VMReplication guarded -ReplicationFrequencySec 900
        $dayAgo = [DateTimeOffset]::new((Measure-VMReplication guarded).MonitoringStartTime).ToUnixTimeSeconds() - 86400
        Start-VMInitialReplication guarded
        $null = Invoke-Failsim vm set guarded --settings "StateSince=$dayAgo"
        $before = (Measure-VMReplication guarded).SuccessfulReplicationCount
        Reset-VMReplicationStatistics guarded
        $after = Measure-VMReplication guarded
        $before - $after.SuccessfulReplicationCount | Should -Be (86400 / 900)
        "$($after.State) $($after.FrequencySec) $($after.ReplicaServer)" | Should -Be 'Replicating 900 far.example'
    }

    It 'restarts the metering period, but does not enable metering' {
        Reset-VMResourceMetering guarded
        (Get-VM guarded).ResourceMeteringEnabled | Should -BeFalse
        $null = Invoke-Failsim vm set guarded --settings MeteredSince=1
        (Measure-VM guarded).MeteringDuration.TotalDays | Should -BeGreaterThan 365
        Reset-VMResourceMetering guarded
        (Measure-VM guarded).MeteringDuration.TotalMinutes | Should -BeLessThan 10
    }
}
