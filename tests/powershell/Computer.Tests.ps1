# The computer around the cluster. The lab has two networks.
Describe 'Computer' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
    }

    It 'shows a shared volume with the same sizes and GUID in every class' {
        $shared = Get-ClusterSharedVolume
        $partition = $shared.SharedVolumeInfo.Partition
        $volume = Get-Volume -FilePath C:\ClusterStorage\Volume1\web -CimSession node-2
        $win32 = Get-CimInstance Win32_Volume -Filter "FileSystem = 'CSVFS'"
        $filter = 'IsClusterSharedVolume = TRUE'
        $clustered = Get-CimInstance -Namespace root/MSCluster MSCluster_Resource -Filter $filter |
            Get-CimAssociatedInstance -ResultClassName MSCluster_Disk |
            Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
        $mounted = Get-CimInstance -Namespace root/MSCluster MSCluster_ClusterSharedVolume
        $volume.Size, $win32.Capacity, (Get-Disk 1).Size, ($clustered.TotalSize * 1MB) |
            Should -Be (@($partition.Size) * 4)
        $volume.SizeRemaining, $win32.FreeSpace | Should -Be (@($partition.FreeSpace) * 2)
        $volume.Path, $win32.DeviceID, $clustered.Path, $mounted.VolumeName | Should -Be (@($partition.Name) * 4)
        "$($volume.FileSystemType) $($volume.HealthStatus) $($mounted.Name)" |
            Should -Be 'CSVFS_NTFS Healthy C:\ClusterStorage\Volume1'
        (Get-CimInstance -Namespace root/MSCluster MSCluster_ResourceToDisk).PartComponent.Id |
            Should -Be (Get-Disk 1).Guid
        (Get-Disk 1 | Get-Partition | Get-Volume).Path | Should -Be $partition.Name
        (Get-Volume -Path $partition.Name, $partition.Name).FileSystemLabel | Should -Be $shared.Name
    }

    It 'shows the system drive, and refuses a drive that is missing' {
        (Get-Volume C).Size | Should -Be (Get-CimInstance Win32_LogicalDisk).Size
        (Get-Volume -FilePath C:\Windows).DriveLetter | Should -Be 'C'
        { Get-Volume D } | Should -Throw -ErrorId 'CmdletizationQuery_NotFound_DriveLetter,*'
    }

    It 'has namespaces, an uptime counter and the primordial pool' {
        (Get-CimInstance -Namespace root __NAMESPACE -Filter "Name = 'MSCluster'").Name | Should -Be mscluster
        (Get-WmiObject -Namespace root\virtualization __Namespace).Name | Should -Be v2
        $atLeast = [math]::Floor(((Get-Date) - (Get-CimInstance Win32_OperatingSystem).LastBootUpTime).TotalSeconds)
        (Get-CimInstance Win32_PerfFormattedData_PerfOS_System).SystemUpTime | Should -BeGreaterOrEqual $atLeast
        $pool = Get-StoragePool -IsPrimordial $true
        $pool.Size | Should -Be ($pool | Get-PhysicalDisk | Measure-Object Size -Sum).Sum
    }

    It 'has the adapters that the cluster names' {
        $interfaces = Get-ClusterNetworkInterface -Node node-2
        $adapters = Get-NetAdapter -CimSession node-2
        $adapters.InterfaceDescription | Should -Be $interfaces.Adapter
        "$($adapters[1].Status) $($adapters[1].MacAddress)" | Should -Be 'Up 02-00-00-00-02-02'
        ($adapters[0] | Get-NetIPAddress -CimSession node-2 -AddressFamily IPv4).IPAddress |
            Should -Be $interfaces[0].Address
        Get-VMNetworkAdapter -ManagementOS | Should -BeNullOrEmpty
        (Get-NetRoute -InterfaceIndex 1).DestinationPrefix | Should -Be "$((Get-ClusterNetwork)[0].Address)/24"
        (Get-DnsClient).InterfaceAlias | Should -Be $adapters.Name
    }

    It 'renames an adapter of one node, and changes its addresses and bindings' {
        $ofNode = @{ CimSession = 'node-2' }
        Get-NetAdapter 'Ethernet 2' @ofNode | Rename-NetAdapter -NewName 'Live=1'
        (Get-NetAdapter @ofNode).Name + (Get-NetAdapter).Name |
            Should -Be 'Ethernet 1', 'Live=1', 'Ethernet 1', 'Ethernet 2'
        { Rename-NetAdapter 'Ethernet 1' 'live=1' @ofNode } | Should -Throw '*already has*'
        $added = New-NetIPAddress 10.1.6.7 -InterfaceAlias 'Live=1' -PrefixLength 22 -DefaultGateway 10.1.4.1 @ofNode
        $added.InterfaceIndex | Should -Be 2
        Set-DnsClientServerAddress 'Live=1' -ServerAddresses 10.0.0.1, 10.0.0.2 @ofNode
        Get-DnsClient 'Live=1' @ofNode | Set-DnsClient -RegisterThisConnectionsAddress $false
        $settings = Get-CimInstance Win32_NetworkAdapterConfiguration -Filter 'Index = 2' @ofNode
        $dns = "$($settings.DNSServerSearchOrder) $($settings.FullDNSRegistrationEnabled)"
        "$($settings.IPAddress[1]) $($settings.IPSubnet) $dns" |
            Should -Be '10.1.6.7 255.255.255.0 255.255.252.0 10.0.0.1 10.0.0.2 False'
        (Get-NetRoute -InterfaceIndex 2 @ofNode).DestinationPrefix | Should -Contain '10.1.4.0/22'
        (Get-NetIPConfiguration 'Live=1' @ofNode).IPv4DefaultGateway.NextHop | Should -Be '10.1.4.1'
        Get-NetIPAddress 10.1.6.7 @ofNode | Remove-NetIPAddress
        { Remove-NetIPAddress 10.1.6.7 @ofNode } | Should -Throw '*No address*'
        { Remove-NetIPAddress -InterfaceIndex 2 @ofNode } | Should -Throw '*needs its address*'
        Disable-NetAdapterBinding 'Live=1' -ComponentID ms_tcpip6, ms_server @ofNode
        Get-NetAdapterBinding 'Live=1' -ComponentID ms_server @ofNode | Enable-NetAdapterBinding
        Get-NetAdapterBinding -ComponentID ms_tcp* @ofNode | Where-Object Enabled -EQ $false |
            ForEach-Object { "$($_.Name) $($_.ComponentID)" } | Should -Be 'Live=1 ms_tcpip6'
        $null = Invoke-Failsim property set node/node-2 Adapters ''
    }

    It 'adds virtual adapters of the node, which go with their switch' {
        $null = New-VMSwitch team -NetAdapterName 'Ethernet 1'
        Rename-VMNetworkAdapter -ManagementOS -Name team -NewName Management
        Add-VMNetworkAdapter -ManagementOS -Name Live -SwitchName team -Passthru |
            Set-VMNetworkAdapterVlan -Access -VlanId 12
        Set-VMNetworkAdapter -ManagementOS -Name L* -MinimumBandwidthWeight 40 -DhcpGuard On
        $null = New-NetIPAddress 10.2.0.1 -InterfaceAlias 'vEthernet (Live)' -PrefixLength 24 -SkipAsSource $false
        { New-NetIPAddress 10.2.0.2 -InterfaceAlias 'vEthernet (Live)' -SkipAsSource $true } |
            Should -Throw '*not simulated*'
        Rename-VMSwitch team set
        $adapters = Get-VMNetworkAdapter -ManagementOS
        $adapters.ForEach({ "$($_.Name) $($_.SwitchName) $($_.VlanSetting.AccessVlanId)" }) |
            Should -Be 'Management set 0', 'Live set 12'
        (Get-VMNetworkAdapter -ManagementOS Live).Name | Should -Be Live
        $adapters[1].BandwidthSetting.MinimumBandwidthWeight | Should -Be 40
        "$($adapters.DhcpGuard)" | Should -Be 'Off On'
        (Get-NetIPAddress -InterfaceAlias 'vEthernet (Live)').IPAddress | Should -Be '10.2.0.1'
        $configuration = Get-NetIPConfiguration 'vEthernet (Live)'
        "$($configuration.IPv4Address.IPv4Address) $($configuration.NetAdapter.MediaConnectionState)" |
            Should -Be '10.2.0.1 Connected'
        Remove-VMNetworkAdapter -ManagementOS -Name Management
        (Get-VMSwitch set).AllowManagementOS | Should -BeFalse
        (Get-NetAdapter v*).Name | Should -Be 'vEthernet (Live)'
        { Remove-VMNetworkAdapter -Name Live } | Should -Throw '*-ManagementOS*'
        Remove-VMSwitch set -Force
        $null = New-VMSwitch set -SwitchType Internal
        (Get-VMNetworkAdapter -ManagementOS).Name | Should -Be 'set'
        Remove-VMSwitch set -Force
    }

    It 'formats a disk, which keeps its label and file system in the cluster' {
        $null = Invoke-Failsim object create available_disk/lun
        $number = (Get-ClusterAvailableDisk).Number
        { Clear-Disk $number } | Should -Throw '*-RemoveData*'
        Clear-Disk $number -RemoveData -Confirm:$false
        Set-Disk $number -IsOffline $true
        $disk = Get-Disk | Where-Object PartitionStyle -EQ RAW
        "$($disk.Number) $($disk.OperationalStatus) $($disk.NumberOfPartitions)" | Should -Be "$number Offline 0"
        Get-ClusterAvailableDisk | Should -BeNullOrEmpty
        { $disk | New-Partition -UseMaximumSize } | Should -Throw '*offline*'
        $volume = $disk | Initialize-Disk -PassThru | New-Partition -UseMaximumSize -AssignDriveLetter |
            Format-Volume -FileSystem refs -NewFileSystemLabel Data -AllocationUnitSize 64KB
        "$($volume.DriveLetter) $($volume.FileSystem) $($volume.FileSystemLabel) $($volume.AllocationUnitSize)" |
            Should -Be 'D ReFS Data 65536'
        { Initialize-Disk $number } | Should -Throw '*already*'

        $shared = Get-ClusterAvailableDisk | Add-ClusterDisk | Add-ClusterSharedVolume
        $shared.Name, (Get-Volume -FileSystemLabel Data).FileSystemType | Should -Be lun, CSVFS_ReFS
        { Get-Volume -FileSystemLabel Data | Format-Volume } | Should -Throw '*belongs to the cluster*'
        { Format-Volume C } | Should -Throw '*system disk*'
        Set-Volume -FileSystemLabel Data -NewFileSystemLabel Other
        $shared | Remove-ClusterSharedVolume | Remove-ClusterResource -Force
        (Get-Volume D).FileSystemLabel | Should -Be 'Other'
        $null = Invoke-Failsim object delete available_disk/lun
    }

    It 'lists the sets of counters, and reads every path in them' {
        $sets = Get-Counter -ListSet Memory, Processor
        $sets.CounterSetType | Should -Be SingleInstance, MultiInstance
        $sets[1].PathsWithInstances | Should -Contain '\Processor(_Total)\% DPC Time'
        ($sets | Get-Counter).CounterSamples.Count | Should -Be $sets.Paths.Count
    }

    It 'has the features of a Hyper-V cluster' {
        (Get-WindowsFeature Hyper-V, Failover-Clustering, Web-Server, Fax).Installed | Should -Be $true, $true, $false
        (Get-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V).State | Should -Be 'Enabled'
        (Get-CimInstance Win32_ServerFeature -Filter 'ID = 33').Name | Should -Be 'Failover Clustering'
        $info = Get-ComputerInfo CsDNSHostName, OsArchitecture
        "$($info.CsDNSHostName) $($info.OsArchitecture)" | Should -Be 'node-1 64-bit'
    }

    It 'installs a feature with its parent on one node, and removes it' {
        (Install-WindowsFeature FS-FileServer -ComputerName node-2).FeatureResult.Name |
            Should -Be File-Services, FS-FileServer
        (Install-WindowsFeature FS-FileServer -ComputerName node-2).ExitCode | Should -Be 'NoChangeNeeded'
        (Get-WindowsFeature FS-FileServer -ComputerName node-2).Installed | Should -Be $true
        (Get-WindowsFeature FS-FileServer).Installed | Should -Be $false
        (Get-CimInstance Win32_ServerFeature -Filter 'ID = 255' -ComputerName node-2).Name | Should -Be 'File Server'
        { Uninstall-WindowsFeature Hyper-V } | Should -Throw '*node requires*'
        (Uninstall-WindowsFeature File-Services -ComputerName node-2).FeatureResult.Count | Should -Be 2
        Get-CimInstance Win32_ServerFeature -Filter 'ID = 255' -ComputerName node-2 | Should -BeNullOrEmpty
    }

    It 'keeps the state and the start mode of a service for each node' {
        function Get-State([string] $Node) {
            Get-Service MSiSCSI -ComputerName $Node | ForEach-Object { "$($_.Status) $($_.StartType)" }
        }
        Get-Service *iscsi* -ComputerName node-2 | Set-Service -StartupType Automatic -PassThru | Start-Service
        (Get-State node-2), (Get-State node-1) | Should -Be 'Running Automatic', 'Stopped Manual'
        $service = Get-WmiObject Win32_Service -Filter "Name = 'MSiSCSI'" -ComputerName node-2
        ($service | Invoke-WmiMethod -Name StopService).ReturnValue | Should -Be 0
        Set-Service MSiSCSI -StartupType Disabled -ComputerName node-2
        { Get-Service MSiSCSI -ComputerName node-2 | Start-Service } | Should -Throw '*disabled*'
        Get-State node-2 | Should -Be 'Stopped Disabled'
        (Restart-Service vmms, W32Time -PassThru).Status | Should -Be Running, Running
    }

    It 'creates and removes a share' {
        (New-SmbShare data 'C:\a=b').Path | Should -Be 'C:\a=b'
        { New-SmbShare DATA C:\c } | Should -Throw '*already*'
        (Get-SmbShare -Special $false).Name | Should -Be 'data'
        (Get-SmbShare -CimSession node-2).Name | Should -Be 'C$', 'ADMIN$', 'ClusterStorage$'
        Get-SmbShare data | Remove-SmbShare -Force
        Get-CimInstance Win32_Share -Filter 'Type = 0' | Should -BeNullOrEmpty
    }

    It 'does not answer while its node is down, and has a new boot time afterwards' {
        function Get-BootTime([string] $Node) {
            (Get-CimInstance Win32_OperatingSystem -ComputerName $Node).LastBootUpTime
        }
        $second, $third = (Get-BootTime node-2), (Get-BootTime node-3)
        (Test-NetConnection node-3 -Port 5985).TcpTestSucceeded | Should -BeTrue
        Test-NetConnection node-3 HTTP -InformationLevel Quiet -WarningAction Ignore | Should -BeFalse
        (Test-WSMan node-3).ProductVendor | Should -Be 'failsim'
        Stop-Computer node-3
        Wait-Until { -not (Test-Connection node-3 -Quiet) }
        (Test-NetConnection node-3 -WarningAction Ignore).PingSucceeded | Should -BeFalse
        { Test-WSMan node-3 } | Should -Throw -ErrorId 'ComputerDown,*'
        $null = Invoke-Failsim node start node-3
        Wait-Until { Test-Connection node-3 -Quiet }
        Get-BootTime node-3 | Should -BeGreaterThan $third
        Get-BootTime node-2 | Should -Be $second
    }
}

Describe 'Computer through WMI objects' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
    }

    It 'calls a method with its arguments in the documented order' {
        $group = Get-WmiObject MSCluster_ResourceGroup -Namespace root\MSCluster -Filter "Name = 'shop'"
        $group.MoveToNewNodeEx('node-3', $null, 0) | Should -BeNullOrEmpty
        $group.OwnerNode | Should -Be 'node-2'
        $group.Get()
        $group.OwnerNode | Should -Be 'node-3'
        { $group.MoveToNewNode('nowhere') } | Should -Throw '*nowhere*'
    }

    It 'writes only what was changed, and refuses a read-only property' {
        $group = Get-WmiObject MSCluster_ResourceGroup -Namespace root\MSCluster -Filter "Name = 'shop'"
        (Get-ClusterGroup shop).Priority = 1000
        $group.Description = "it's"
        $null = $group.Put()
        "$($group.Priority) $((Get-ClusterGroup shop).Description)" | Should -Be "1000 it's"
        $group | Set-CimInstance -Property @{ Priority = 2000; Description = '' }
        (Get-ClusterGroup shop).Priority | Should -Be 2000
        $group.State = 1
        { $group.Put() } | Should -Throw '*cannot be written: State*'
    }

    It 'stops and starts a VM through its resource' {
        $resource = Get-WmiObject MSCluster_Resource -Namespace root\MSCluster -Filter "Name = 'Virtual Machine web'"
        $resource.TakeOffline(30)
        (Get-VM web).State | Should -Be 'Saved'
        (Start-ClusterResource 'Virtual Machine web').State | Should -Be 'Online'
        $links = Get-WmiObject MSCluster_ResourceGroupToResource -Namespace root\MSCluster
        $links.Where({ $_.PartComponent -eq $resource.__RELPATH }).GroupComponent |
            Should -BeExactly 'MSCluster_ResourceGroup.Name="web"'
    }

    It 'lists the networks for live migration by their IDs' {
        $type, $networks = (Get-ClusterResourceType 'Virtual Machine'), (Get-ClusterNetwork)
        $type | Set-ClusterParameter MigrationNetworkOrder "$($networks[1].Id);$($networks[0].Id)"
        (Get-Cluster).MigrationNetworkOrder | Should -Be $networks[1].Name, $networks[0].Name
        ($type | Get-ClusterParameter MigrationNetworkOrder).Value.Split(';') |
            Should -Be $networks[1].Id, $networks[0].Id
        $type | Set-ClusterParameter -Delete MigrationNetworkOrder
        ($type | Get-ClusterParameter MigrationNetworkOrder).Value | Should -BeExactly ''
    }

    It 'summarises the VMs that are asked for' {
        $service = Get-WmiObject Msvm_VirtualSystemManagementService -Namespace root\virtualization\v2
        $path = "Msvm_VirtualSystemSettingData.InstanceID=`"Microsoft:$((Get-VM web).Id)`""
        $answer = $service.GetSummaryInformation(@($path), @(1, 100, 103))
        $answer.SummaryInformation |
            ForEach-Object { "$($_.ElementName) $($_.EnabledState) $($_.MemoryUsage) [$($_.UpTime)]" } |
            Should -Be 'web 2 16 []'
        $service.GetSummaryInformation($null, @(1)).SummaryInformation.ElementName | Should -Be 'db', 'web'
        $service.GetSummaryInformation(@('Microsoft:none'), @(1)).ReturnValue | Should -Be 32773
    }

    It 'changes the settings of a VM through the management service' {
        $where = @{ Namespace = 'root\virtualization\v2'; ComputerName = 'node-3' }
        $service = Get-WmiObject Msvm_VirtualSystemManagementService @where
        foreach ($notes in "a <b>;`r`nc", '') {
            $settings = Get-WmiObject Msvm_VirtualSystemSettingData -Filter "ElementName = 'old'" @where
            $settings.Notes = $notes
            $service.ModifySystemSettings($settings.GetText(1)).ReturnValue | Should -Be 0
            (Get-VM old -ComputerName node-3).Notes | Should -BeExactly $notes
        }
        $settings.Version = '1.0'
        $service.ModifySystemSettings($settings.GetText(1)).ReturnValue | Should -Be 32773
        foreach ($count in 3, 1) {
            $processor = $settings.GetRelated('Msvm_ProcessorSettingData')[0]
            $processor.VirtualQuantity = $count
            $service.ModifyResourceSettings(@($processor.GetText(1))).ReturnValue | Should -Be 0
            (Get-VM old -ComputerName node-3).ProcessorCount | Should -Be $count
        }
    }

    It 'gives an internal switch only the addresses and routes that it was given' {
        $null = New-VMSwitch inside -SwitchType Internal
        $null = New-NetIPAddress 10.3.0.1 -InterfaceAlias 'vEthernet (inside)'
        (Get-NetIPAddress -InterfaceAlias 'vEthernet (inside)').IPAddress | Should -Be '10.3.0.1'
        $adapter = Get-NetAdapter 'vEthernet (inside)'
        (New-NetRoute 0.0.0.0/0 -NextHop 10.3.0.9 -InterfaceIndex $adapter.ifIndex).NextHop | Should -Be '10.3.0.9'
        $adapter | Remove-NetRoute -NextHop 10.3.0.8
        ($adapter | Get-NetIPConfiguration).IPv4DefaultGateway.NextHop | Should -Be '10.3.0.9'
        $adapter | Remove-NetRoute
        ($adapter | Get-NetRoute).DestinationPrefix | Should -Be '10.3.0.1/32'
        $adapter | Set-NetIPInterface -Forwarding Enabled
        $adapter | Set-NetConnectionProfile -NetworkCategory Private
        "$(($adapter | Get-NetIPInterface).Forwarding) $(($adapter | Get-NetConnectionProfile).NetworkCategory)" |
            Should -Be 'Enabled Private'
        Remove-VMSwitch inside -Force
    }

    It 'lists the processors of the node and of its VMs, and gives each VM its own BIOS' {
        $processors = Get-CimInstance Msvm_Processor -Namespace root/virtualization/v2
        ($processors.SystemName -eq 'node-1').Count | Should -Be (Get-VMHost).LogicalProcessorCount
        ($processors.SystemName -eq (Get-VM web).Id).Count | Should -Be (Get-VM web).ProcessorCount
        $first, $second = Get-CimInstance Msvm_VirtualSystemSettingData -Namespace root/virtualization/v2
        [guid] $first.BIOSGUID | Should -Not -Be ([guid] $second.BIOSGUID)
        $first.BIOSSerialNumber | Should -Match '^(\d{4}-){6}\d\d$'
    }

    It 'reports its storage subsystems and its CredSSP settings' {
        (Get-StorageSubSystem -Model 'Clustered Windows Storage').FriendlyName |
            Should -Be 'Clustered Windows Storage on lab'
        $null = Enable-WSManCredSSP Client node-2
        (Get-WSManCredSSP)[0] | Should -BeLike '*: wsman/node-2'
        Disable-WSManCredSSP client
        (Get-WSManCredSSP)[0] | Should -BeLike '*not configured*'
    }

    It 'gets a copy of a cluster object from another node, which cmdlets accept' {
        $before = Invoke-Command node-1 { Get-ClusterGroup shop }
        $owner = $before.OwnerNode
        $moved = $before | Move-ClusterGroup -Node node-1
        "$($before.OwnerNode) $($moved.OwnerNode) $($before.PSComputerName)" | Should -Be "$owner node-1 node-1"
        $before.PSObject.TypeNames[0] | Should -Be 'Deserialized.Microsoft.FailoverClusters.PowerShell.ClusterGroup'
    }

    It 'resolves the nodes and the cluster, and nothing else' {
        $address = (Resolve-DnsName node-2.failsim.test).IPAddress
        $address | Should -Be (Get-NetIPConfiguration -CimSession node-2)[0].IPv4Address.IPAddress
        (Get-CimInstance Win32_BIOS -ComputerName $address).SerialNumber |
            Should -Be (Get-ClusterNode node-2).SerialNumber
        Test-Connection $address, lab, node-2.example.org, elsewhere.example.org -Quiet |
            Should -Be $true, $true, $true, $false
        { Resolve-DnsName elsewhere } | Should -Throw -ErrorId 'DNS_ERROR_RCODE_NAME_ERROR,*'
    }

    It 'finds a network by its name on Windows, and the disk of a shared volume' {
        (Get-ClusterNetwork 'Cluster Network 2').Name | Should -Be (Get-ClusterNetwork)[1].Name
        (Get-ClusterSharedVolume | Get-ClusterParameter DiskIdGuid).Value | Should -Be (Get-Disk 1).Guid
        (Get-Counter '\PhysicalDisk(*)\Disk Reads/sec').CounterSamples.InstanceName | Should -Be '0 c:', '1', '_total'
    }

    It 'names owners of types, providers by GUID, and resets a parameter' {
        (Get-ClusterOwnerNode -ResourceType 'Virtual Machine').OwnerNodes | Should -Be (Get-ClusterNode)
        (Get-ClusterResourceDependency site -Guid).DependencyExpression |
            Should -BeLike "*$((Get-ClusterResource disk).Id)*"
        $name = Get-ClusterResource 'Cluster Name'
        $name | Set-ClusterParameter -Create HostRecordTTL 300
        $name | Set-ClusterParameter -Delete HostRecordTTL
        { $name | Set-ClusterParameter -Multiple @{ HostRecordTTL = 60; Other = 1 } } | Should -Throw '*no parameter*'
        ($name | Get-ClusterParameter HostRecordTTL).Value | Should -Be 1200
        { $name | Set-ClusterParameter -Create Other 1 } | Should -Throw -ErrorId 'NotSimulated,*'
    }
}

Describe 'Computer settings, sessions and empty inventories' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
    }

    It 'enables and disables an optional feature' {
        (Enable-WindowsOptionalFeature -Online -FeatureName TelnetClient).RestartNeeded | Should -BeFalse
        (Get-WindowsFeature Telnet-Client).Installed | Should -BeTrue
        $null = Disable-WindowsOptionalFeature -Online -FeatureName TelnetClient
        (Get-WindowsFeature Telnet-Client).Installed | Should -BeFalse
    }

    It 'revokes the access of one account to a share' {
        $null = New-SmbShare reports C:\ -FullAccess lab\ops -ReadAccess lab\guests
        $null = Revoke-SmbShareAccess reports -AccountName lab\guests -Force
        (Get-SmbShareAccess reports).AccountName | Should -Be lab\ops
        Remove-SmbShare reports -Force
    }

    It 'keeps the variables of a session while it is disconnected' {
        $session = New-PSSession node-2
        Invoke-Command $session { $kept = 7 }
        (Disconnect-PSSession $session).State | Should -Be Disconnected
        (Connect-PSSession $session).State | Should -Be Opened
        Invoke-Command $session { $kept } | Should -Be 7
        Remove-PSSession $session
    }

    It 'lists a CIM session until it is removed' {
        $option = New-CimSessionOption -Protocol Dcom
        $option.Protocol | Should -Be Dcom
        $session = New-CimSession node-3 -Name listed -SessionOption $option
        (Get-CimSession -Name listed).ComputerName | Should -Be node-3
        Remove-CimSession $session
        Get-CimSession | Where-Object Name -EQ listed | Should -BeNullOrEmpty
    }

    It '<_> returns nothing for a node, and rejects an unknown computer' -ForEach @(
        'Clear-DnsClientCache', 'Get-InitiatorPort', 'Get-IscsiConnection', 'Get-IscsiSession', 'Get-IscsiTarget'
        'Get-IscsiTargetPortal', 'Get-MpThreatDetection', 'Get-NetAdapterSriov', 'Get-SmbConnection'
        'Get-SmbMultichannelConnection', 'Get-SmbOpenFile', 'Get-SmbSession', 'Get-StorageEnclosure'
        'Get-StorageQosFlow', 'Get-StorageQosPolicy', 'Get-StorageTier', 'Get-VMHostAssignableDevice'
        'Get-VMHostPartitionableGpu', 'Get-VMRemoteFXPhysicalVideoAdapter', 'Get-VMSan', 'Update-HostStorageCache'
        'Update-StorageProviderCache'
    ) {
        $command = $_
        @(& $command -CimSession node-2).Count | Should -Be 0
        { & $command -CimSession node-9 } | Should -Throw '*node-9*'
    }
}
