# The Hyper-V cmdlets that provisioning tools use.
Describe 'Provisioning' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
        $vm = New-VM made -MemoryStartupBytes 16MB -BootDevice CD
    }
    AfterAll { Remove-VM made -Force -ComputerName (Get-ClusterGroup made).OwnerNode }

    It 'reads back the settings that have no effect' {
        Set-VM made -LockOnDisconnect On -CheckpointFileLocation D:\points -AutomaticCriticalErrorActionTimeout 5
        Set-VMProcessor made -HwThreadCountPerCore 2
        Set-VMNetworkAdapter made -PortMirroring Source -NotMonitoredInCluster $true -MaximumBandwidth 100MB
        Set-VMNetworkAdapterVlan made -Trunk -NativeVlanId 1 -AllowedVlanIdList 2-9
        "$($vm.LockOnDisconnect) $($vm.SnapshotFileLocation) $($vm.AutomaticCriticalErrorActionTimeout)" | Should -Be 'On D:\points 5'
        (Get-VMProcessor made).HwThreadCountPerCore | Should -Be 2
        $adapter = Rename-VMNetworkAdapter made uplink -Passthru
        "$adapter $($adapter.PortMirroringMode) $($adapter.ClusterMonitored) $($adapter.VlanSetting.OperationMode)" | Should -Be 'uplink Source False Trunk'
        $adapter.BandwidthSetting.MaximumBandwidth | Should -Be 100MB
        { Set-VM made -SmartPagingFilePath 'a|LockOnDisconnect=Off' } | Should -Throw "*cannot contain '|'*"
    }

    It 'has a boot order, and drives that change their place' {
        (Get-VMFirmware made).BootOrder.Device.Name -replace ' on .*' | Should -Be 'DVD Drive', 'Hard Drive', 'uplink'
        (Set-VMFirmware made -FirstBootDevice (Get-VMNetworkAdapter made) -Passthru).BootOrder.BootType | Should -Be Network, Drive, Drive
        (Set-VMFirmware made -BootOrder (Get-VMDvdDrive made) -Passthru).BootOrder.Device.Name | Should -BeLike 'DVD*'
        { Set-VMFirmware made -FirstBootDevice (Get-VMNetworkAdapter web) } | Should -Throw '*not a drive or an adapter*'
        $null = New-VHD extra.vhdx 1GB -LogicalSectorSizeBytes 4096
        $drive = Add-VMHardDiskDrive made -Path extra.vhdx -MinimumIOPS 10 -Passthru
        { $drive | Set-VMHardDiskDrive -ToControllerLocation 0 } | Should -Throw
        $drive = $drive | Set-VMHardDiskDrive -ToControllerLocation 7 -MaximumIOPS 500 -Passthru
        $drive.ControllerLocation, $drive.MinimumIOPS, $drive.MaximumIOPS, (Get-VHD extra.vhdx).LogicalSectorSize | Should -Be 7, 10, 500, 4096
        (Get-VMScsiController made).Drives | Should -HaveCount 3
        "$((Convert-VHD extra.vhdx extra.vhd -VHDType Fixed -Passthru).VhdType)" | Should -Be 'Fixed'
        Test-VHD extra.vhd | Should -BeTrue
        $null = Invoke-Failsim disk delete extra.vhd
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
        Add-VMSwitchTeamMember team (Get-NetAdapter)[1].Name
        (Get-VMSwitchTeam team).NetAdapterInterfaceDescription | Should -Be (Get-NetAdapter -Physical).InterfaceDescription
        (Get-VMNetworkAdapter -ManagementOS).MacAddress | Should -Be (Get-NetAdapter 'vEthernet (team)').PermanentAddress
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
        $service = Get-CimInstance -Namespace root/virtualization/v2 Msvm_ComputerSystem -Filter "ElementName = 'made'" -ComputerName node-3 |
            Get-CimAssociatedInstance -ResultClassName Msvm_ShutdownComponent
        ($service | Invoke-CimMethod -MethodName InitiateShutdown -Arguments @{ Force = $true }).ReturnValue | Should -Be 0
        Wait-Until { $vm.State -eq 'Off' }
        ($vm | Update-VMVersion -Force -Passthru).Version | Should -Be (Get-VMHost).SupportedVmVersions[-1]
    }

    It 'follows the settings of a host' {
        $before = Get-VMHost | Select-Object MaximumVirtualMachineMigrations, VirtualMachineMigrationPerformanceOption
        Set-VMHost -VirtualHardDiskPath E:\disks -MaximumVirtualMachineMigrations 5 -VirtualMachineMigrationPerformanceOption SMB
        Disable-VMMigration
        try {
            "$((Get-Cluster).MaximumParallelMigrations) $((Get-VMHost).VirtualMachineMigrationPerformanceOption)" | Should -Be '5 SMB'
            (New-VM other -NewVHDPath o.vhdx).HardDrives.Path | Should -Be 'E:\disks\o.vhdx'
            Remove-VM other -Force
            { Move-VM web node-2 } | Should -Throw '*migration*'
        }
        finally {
            Enable-VMMigration
            Set-VMHost -VirtualHardDiskPath '' -MaximumVirtualMachineMigrations $before.MaximumVirtualMachineMigrations `
                -VirtualMachineMigrationPerformanceOption $before.VirtualMachineMigrationPerformanceOption
        }
    }

    It 'has counters and services' {
        $samples = (Get-Counter '\Hyper-V Dynamic Memory VM(*)\Physical Memory').CounterSamples | Sort-Object InstanceName
        "$($samples.InstanceName) $($samples.CookedValue)" | Should -Be 'db web 16 16'
        { Get-Counter '\Nothing\At All' } | Should -Throw '*not simulated*'
        (Get-SmbShare 'ADMIN$').Path | Should -Be 'C:\Windows'
        (Install-WindowsFeature Hyper-V).ExitCode | Should -Be 'NoChangeNeeded'
        (Get-Service vmms).Status | Should -Be 'Running'
        { Stop-Service vmms } | Should -Throw '*only with its node*'
        $system = Get-WmiObject Win32_OperatingSystem
        $system.ConvertToDateTime($system.LastBootUpTime) | Should -Be (Get-CimInstance Win32_OperatingSystem).LastBootUpTime
        @(Get-WmiObject -Namespace root/MSCluster MSCluster_ResourceGroup -Filter "Name = 'shop'")[0].GetRelated('MSCluster_Resource').Name | Should -Be disk, site
    }
}
