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
            Get-CimAssociatedInstance | Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
        $mounted = Get-CimInstance -Namespace root/MSCluster MSCluster_ClusterSharedVolume
        $volume.Size, $win32.Capacity, (Get-Disk 1).Size, ($clustered.TotalSize * 1MB) | Should -Be (@($partition.Size) * 4)
        $volume.SizeRemaining, $win32.FreeSpace | Should -Be (@($partition.FreeSpace) * 2)
        $volume.Path, $win32.DeviceID, $clustered.Path, $mounted.VolumeName | Should -Be (@($partition.Name) * 4)
        "$($volume.FileSystemType) $($volume.HealthStatus) $($mounted.Name)" | Should -Be 'CSVFS_NTFS Healthy C:\ClusterStorage\Volume1'
        (Get-Volume -Path $partition.Name).FileSystemLabel | Should -Be $shared.Name
    }

    It 'shows the system drive, and refuses a drive that is missing' {
        (Get-Volume C).Size | Should -Be (Get-CimInstance Win32_LogicalDisk).Size
        (Get-Volume -FilePath C:\Windows).DriveLetter | Should -Be 'C'
        { Get-Volume D } | Should -Throw -ErrorId 'CmdletizationQuery_NotFound_DriveLetter,*'
    }

    It 'has the adapters that the cluster names' {
        $interfaces = Get-ClusterNetworkInterface -Node node-2
        $adapters = Get-NetAdapter -CimSession node-2
        $adapters.Name | Should -Be $interfaces.Adapter
        "$($adapters[1].Status) $($adapters[1].MacAddress)" | Should -Be 'Up 02-00-00-00-02-02'
        ($adapters[0] | Get-NetIPAddress -CimSession node-2 -AddressFamily IPv4).IPAddress | Should -Be $interfaces[0].Address
        Get-VMNetworkAdapter -ManagementOS | Should -BeNullOrEmpty
    }

    It 'has the features of a Hyper-V cluster' {
        (Get-WindowsFeature Hyper-V, Failover-Clustering, Web-Server).Installed | Should -Be $true, $true
        (Get-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V).State | Should -Be 'Enabled'
        (Get-CimInstance Win32_ServerFeature -Filter 'ID = 33').Name | Should -Be 'Failover Clustering'
        $info = Get-ComputerInfo CsDNSHostName, OsArchitecture
        "$($info.CsDNSHostName) $($info.OsArchitecture)" | Should -Be 'node-1 64-bit'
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
