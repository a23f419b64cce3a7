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
        $clustered = Get-CimInstance -Namespace root/MSCluster MSCluster_Resource -Filter 'IsClusterSharedVolume = TRUE' |
            Get-CimAssociatedInstance -ResultClassName MSCluster_Disk | Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
        $mounted = Get-CimInstance -Namespace root/MSCluster MSCluster_ClusterSharedVolume
        $volume.Size, $win32.Capacity, (Get-Disk 1).Size, ($clustered.TotalSize * 1MB) | Should -Be (@($partition.Size) * 4)
        $volume.SizeRemaining, $win32.FreeSpace | Should -Be (@($partition.FreeSpace) * 2)
        $volume.Path, $win32.DeviceID, $clustered.Path, $mounted.VolumeName | Should -Be (@($partition.Name) * 4)
        "$($volume.FileSystemType) $($volume.HealthStatus) $($mounted.Name)" | Should -Be 'CSVFS_NTFS Healthy C:\ClusterStorage\Volume1'
        (Get-CimInstance -Namespace root/MSCluster MSCluster_ResourceToDisk).PartComponent.Id | Should -Be (Get-Disk 1).Guid
        (Get-Disk 1 | Get-Partition | Get-Volume).Path | Should -Be $partition.Name
        (Get-Volume -Path $partition.Name, $partition.Name).FileSystemLabel | Should -Be $shared.Name
    }

    It 'shows the system drive, and refuses a drive that is missing' {
        (Get-Volume C).Size | Should -Be (Get-CimInstance Win32_LogicalDisk).Size
        (Get-Volume -FilePath C:\Windows).DriveLetter | Should -Be 'C'
        { Get-Volume D } | Should -Throw -ErrorId 'CmdletizationQuery_NotFound_DriveLetter,*'
    }

    It 'has the adapters that the cluster names' {
        $interfaces = Get-ClusterNetworkInterface -Node node-2
        $adapters = Get-NetAdapter -CimSession node-2
        $adapters.InterfaceDescription | Should -Be $interfaces.Adapter
        "$($adapters[1].Status) $($adapters[1].MacAddress)" | Should -Be 'Up 02-00-00-00-02-02'
        ($adapters[0] | Get-NetIPAddress -CimSession node-2 -AddressFamily IPv4).IPAddress | Should -Be $interfaces[0].Address
        Get-VMNetworkAdapter -ManagementOS | Should -BeNullOrEmpty
        (Get-NetRoute -InterfaceIndex 1).DestinationPrefix | Should -Be "$((Get-ClusterNetwork)[0].Address)/24"
        (Get-DnsClient).InterfaceAlias | Should -Be $adapters.Name
    }

    It 'has the features of a Hyper-V cluster' {
        (Get-WindowsFeature Hyper-V, Failover-Clustering, Web-Server, Fax).Installed | Should -Be $true, $true, $false
        (Get-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V).State | Should -Be 'Enabled'
        (Get-CimInstance Win32_ServerFeature -Filter 'ID = 33').Name | Should -Be 'Failover Clustering'
        $info = Get-ComputerInfo CsDNSHostName, OsArchitecture
        "$($info.CsDNSHostName) $($info.OsArchitecture)" | Should -Be 'node-1 64-bit'
    }

    It 'installs a feature with its parent on one node, and removes it' {
        (Install-WindowsFeature FS-FileServer -ComputerName node-2).FeatureResult.Name | Should -Be File-Services, FS-FileServer
        (Install-WindowsFeature FS-FileServer -ComputerName node-2).ExitCode | Should -Be 'NoChangeNeeded'
        (Get-WindowsFeature FS-FileServer -ComputerName node-2).Installed, (Get-WindowsFeature FS-FileServer).Installed | Should -Be $true, $false
        (Get-CimInstance Win32_ServerFeature -Filter 'ID = 255' -ComputerName node-2).Name | Should -Be 'File Server'
        { Uninstall-WindowsFeature Hyper-V } | Should -Throw '*cannot do without*'
        (Uninstall-WindowsFeature File-Services -ComputerName node-2).FeatureResult.Count | Should -Be 2
        Get-CimInstance Win32_ServerFeature -Filter 'ID = 255' -ComputerName node-2 | Should -BeNullOrEmpty
    }

    It 'keeps the state and the start mode of a service for each node' {
        function Get-State([string] $Node) { Get-Service MSiSCSI -ComputerName $Node | ForEach-Object { "$($_.Status) $($_.StartType)" } }
        Get-Service *iscsi* -ComputerName node-2 | Set-Service -StartupType Automatic -PassThru | Start-Service
        (Get-State node-2), (Get-State node-1) | Should -Be 'Running Automatic', 'Stopped Manual'
        (Get-WmiObject Win32_Service -Filter "Name = 'MSiSCSI'" -ComputerName node-2 | Invoke-WmiMethod -Name StopService).ReturnValue | Should -Be 0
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
        function Get-BootTime([string] $Node) { (Get-CimInstance Win32_OperatingSystem -ComputerName $Node).LastBootUpTime }
        $second, $third = (Get-BootTime node-2), (Get-BootTime node-3)
        (Test-NetConnection node-3 -Port 5985).TcpTestSucceeded | Should -BeTrue
        Test-NetConnection node-3 HTTP -InformationLevel Quiet -WarningAction Ignore | Should -BeFalse
        (Test-WSMan node-3).ProductVendor | Should -Be 'failsim'
        Stop-Computer node-3
        (Test-NetConnection node-3 -WarningAction Ignore).PingSucceeded | Should -BeFalse
        { Test-WSMan node-3 } | Should -Throw -ErrorId 'ComputerDown,*'
        $null = Start-ClusterNode node-3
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
        $links.Where({ $_.PartComponent -eq $resource.__RELPATH }).GroupComponent | Should -BeExactly 'MSCluster_ResourceGroup.Name="web"'
    }

    It 'lists the networks for live migration by their IDs' {
        $type, $networks = (Get-ClusterResourceType 'Virtual Machine'), (Get-ClusterNetwork)
        $type | Set-ClusterParameter MigrationNetworkOrder "$($networks[1].Id);$($networks[0].Id)"
        (Get-Cluster).MigrationNetworkOrder | Should -Be $networks[1].Name, $networks[0].Name
        ($type | Get-ClusterParameter MigrationNetworkOrder).Value.Split(';') | Should -Be $networks[1].Id, $networks[0].Id
        $type | Set-ClusterParameter -Delete MigrationNetworkOrder
        ($type | Get-ClusterParameter MigrationNetworkOrder).Value | Should -BeExactly ''
    }

    It 'summarises the VMs that are asked for' {
        $service = Get-WmiObject Msvm_VirtualSystemManagementService -Namespace root\virtualization\v2
        $answer = $service.GetSummaryInformation(@("Msvm_VirtualSystemSettingData.InstanceID=`"Microsoft:$((Get-VM web).Id)`""), @(1, 100, 103))
        $answer.SummaryInformation.ForEach({ "$($_.ElementName) $($_.EnabledState) $($_.MemoryUsage) [$($_.UpTime)]" }) | Should -Be 'web 2 16 []'
        $service.GetSummaryInformation($null, @(1)).SummaryInformation.ElementName | Should -Be 'db', 'web'
        $service.GetSummaryInformation(@('Microsoft:none'), @(1)).ReturnValue | Should -Be 32773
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
        (Get-CimInstance Win32_BIOS -ComputerName $address).SerialNumber | Should -Be (Get-ClusterNode node-2).SerialNumber
        Test-Connection $address, lab, node-2.example.org, elsewhere.example.org -Quiet | Should -Be $true, $true, $true, $false
        { Resolve-DnsName elsewhere } | Should -Throw -ErrorId 'DNS_ERROR_RCODE_NAME_ERROR,*'
    }

    It 'finds a network by its name on Windows, and the disk of a shared volume' {
        (Get-ClusterNetwork 'Cluster Network 2').Name | Should -Be (Get-ClusterNetwork)[1].Name
        (Get-ClusterSharedVolume | Get-ClusterParameter DiskIdGuid).Value | Should -Be (Get-Disk 1).Guid
        (Get-Counter '\PhysicalDisk(*)\Disk Reads/sec').CounterSamples.InstanceName | Should -Be '0 c:', '1', '_total'
    }

    It 'names owners of types, providers by GUID, and resets a parameter' {
        (Get-ClusterOwnerNode -ResourceType 'Virtual Machine').OwnerNodes | Should -Be (Get-ClusterNode)
        (Get-ClusterResourceDependency site -Guid).DependencyExpression | Should -BeLike "*$((Get-ClusterResource disk).Id)*"
        $name = Get-ClusterResource 'Cluster Name'
        $name | Set-ClusterParameter -Create HostRecordTTL 300
        $name | Set-ClusterParameter -Delete HostRecordTTL
        { $name | Set-ClusterParameter -Multiple @{ HostRecordTTL = 60; Other = 1 } } | Should -Throw '*no parameter*'
        ($name | Get-ClusterParameter HostRecordTTL).Value | Should -Be 1200
        { $name | Set-ClusterParameter -Create Other 1 } | Should -Throw -ErrorId 'NotSimulated,*'
    }
}
