# What cmdlets keep in the cluster: settings, adapters, disks and checkpoints of a VM "new" on node-1;
# the shared volume.
Describe 'Hardware' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
        $volume = 'C:\ClusterStorage\Volume1'
    }
    BeforeEach { $vm = New-LabVM new }
    AfterEach { $vm | Stop-VM -TurnOff -Passthru -WarningAction Ignore | Remove-VM -Force }

    It 'creates a VM of generation 1 that has no disk and is not clustered' {
        $bare = New-VM bare 16MB
        try { $bare.Generation, $bare.HardDrives.Count, $bare.IsClustered | Should -Be 1, 0, $false }
        finally { $bare | Remove-VM -Force }
    }

    It 'keeps settings in the cluster' {
        "$($vm.ProcessorCount) $($vm.Generation) $($vm.Path)" | Should -Be "1 2 $volume\new"
        $notes = 'a "b"; 2026-01-02T03:04:05Z'
        Set-VM new -ProcessorCount 2 -Notes $notes -AutomaticStartAction Start -MemoryStartupBytes 16MB
        $vm | Set-VMProcessor -Count 4 -CompatibilityForMigrationEnabled $true
        Set-VMFirmware $vm -EnableSecureBoot Off
        Get-VMIntegrationService new VSS | Disable-VMIntegrationService
        Enable-VMIntegrationService 'Guest*' new
        "$($vm.ProcessorCount) $($vm.AutomaticStartAction) $($vm.Notes)" |
            Should -Be '4 Start a "b"; 2026-01-02T03:04:05Z'
        "$((Get-VMProcessor new).CompatibilityForMigrationEnabled) $((Get-VMFirmware new).SecureBoot)" |
            Should -Be 'True Off'
        "$($vm | Get-VMIntegrationService | Where-Object Enabled -eq $false)" | Should -Be 'VSS'
        ((Invoke-Failsim property get vm/new Hardware).value | ConvertFrom-Json).ProcessorCount | Should -Be 4
        (Get-ClusterResource 'Virtual Machine new' | Get-ClusterParameter).Name | Should -Not -Contain Hardware
    }

    It 'moves files, and tells how the guest and its volume are' {
        Invoke-Failsim volume add fast | Out-Null
        Start-VM $vm
        Move-VMStorage new C:\ClusterStorage\fast\new
        { Move-VMStorage new D:\new } | Should -Throw -ErrorId 'InvalidParameter,*'
        (Get-ClusterSharedVolume fast).SharedVolumeInfo.Partition.UsedSpace | Should -Be 10GB
        Invoke-Failsim property set vm/new ShutdownBlocked 1 | Out-Null
        Invoke-Failsim guest fail-application new | Out-Null
        Invoke-Failsim property set volume/fast UnreachableFrom node-3 | Out-Null
        { Stop-VM new } | Should -Throw '*refused the shutdown*'
        (Get-VM new).Heartbeat | Should -Be OkApplicationsCritical
        "$((Get-ClusterSharedVolumeState fast).StateInfo)" | Should -Be 'Direct Direct BlockRedirected'
        Stop-VM new -Force
        Start-VM new
        Save-VM new
        Remove-VMSavedState new
        $vm.State | Should -Be Off
        Move-VMStorage new $volume
        Invoke-Failsim volume remove fast | Out-Null
    }

    It 'moves only the configuration with -VirtualMachinePath' {
        $null = Invoke-Failsim volume add spare
        $others = $vm.SnapshotFileLocation, $vm.SmartPagingFilePath, $vm.HardDrives.Path
        $others | Should -Be "$volume\new", "$volume\new", "$volume\new\new.vhdx"
        foreach ($folder in "$volume\other", 'C:\ClusterStorage\spare\new', "$volume\new") {
            Move-VMStorage new -VirtualMachinePath $folder
            $vm.Path | Should -Be $folder
            $vm.SnapshotFileLocation, $vm.SmartPagingFilePath, $vm.HardDrives.Path | Should -Be $others
        }
        $null = Invoke-Failsim volume remove spare
        $vm.HardDrives | Remove-VMHardDiskDrive
        $null = Invoke-Failsim disk delete $others[-1]
    }

    It 'counts the time since the start, and changes no processors meanwhile' {
        $vm.Uptime | Should -Be ([timespan]::Zero)
        Start-VM $vm
        $vm.Uptime | Should -BeGreaterThan ([timespan]::Zero)
        $vm.Uptime | Should -BeLessThan (Get-VM db).Uptime
        { Set-VMProcessor new -Count 2 } | Should -Throw -ErrorId 'InvalidState,*'
    }

    It 'has adapters, of which the first binds it to a switch' {
        $switch = New-VMSwitch lan
        $second = Add-VMNetworkAdapter new -Name second -SwitchName lan -Passthru
        (Invoke-Failsim property get vm/new VirtualSwitch).value | Should -Be ''
        $vm.NetworkAdapters.MacAddress | Select-Object -Unique | Should -HaveCount 2
        $second | Set-VMNetworkAdapter -StaticMacAddress 00-15-5d-01-02-03 -MacAddressSpoofing On
        Set-VMNetworkAdapterVlan new -VMNetworkAdapterName second -Access -VlanId 7
        (Get-VMNetworkAdapterVlan new).ForEach({ "$($_.OperationMode) $($_.AccessVlanId)" }) |
            Should -Be 'Untagged 0', 'Access 7'
        Connect-VMNetworkAdapter new lan -Name 'Network Adapter'
        (Invoke-Failsim property get vm/new VirtualSwitch).value | Should -Be 'lan'
        Remove-VMNetworkAdapter new 'Network Adapter'
        (Invoke-Failsim property get vm/new VirtualSwitch).value | Should -Be ''
        Get-VMNetworkAdapter new | ForEach-Object { "$_ $($_.SwitchName) $($_.MacAddress) $($_.MacAddressSpoofing)" } |
            Should -Be 'second lan 00155D010203 On'
        $second | Remove-VMNetworkAdapter
        $vm.NetworkAdapters | Should -HaveCount 0
        $switch | Remove-VMSwitch -Force
    }

    It 'has disks, which take room on the shared volume even after their VM is removed' {
        $free = { (Get-ClusterSharedVolume).SharedVolumeInfo.Partition.FreeSpace }
        $before = & $free
        $other = New-VM other 16MB -Generation 1 -Path D:\vms -NewVHDPath D:\vms\boot.vhd -NewVHDSizeBytes 1GB
        $data = New-VHD "$volume\data.vhdx" 5GB -Fixed
        Add-VMHardDiskDrive other -Path $data.Path -ControllerLocation 3
        $before - (& $free) | Should -Be 5GB
        Start-VM other
        $other.HardDrives.ForEach({ "$($_.ControllerType) $($_.ControllerLocation)" }) | Should -Be 'IDE 0', 'SCSI 3'
        (Get-VHD -VMId $other.Id).ForEach({ "$($_.VhdFormat) $($_.VhdType) $($_.Size / 1GB) $($_.Attached)" }) |
            Should -Be 'VHD Dynamic 1 True', 'VHDX Fixed 5 True'
        { New-VHD $data.Path.ToUpper() 1GB } | Should -Throw '*(0x80070050)' -ErrorId 'OperationFailed,*'
        { Add-VMHardDiskDrive other SCSI 0 3 x.vhdx } | Should -Throw '*location*'
        { Get-VMFirmware other } | Should -Throw '*generation 1*'
        $child = New-VHD child.vhdx -ParentPath "$volume\new\new.vhdx"
        $vm | Add-VMHardDiskDrive -Path $child.Path
        Get-VMHardDiskDrive new -ControllerLocation 0 | Remove-VMHardDiskDrive
        ($vm | Get-VMHardDiskDrive | Get-VHD).ParentPath | Should -Be "$volume\new\new.vhdx"
        $other | Stop-VM -TurnOff -Passthru | Remove-VM -Force
        (Get-VHD $data.Path, D:\vms\boot.vhd).Size | Should -Be 5GB, 1GB
        $null = foreach ($path in $data.Path, 'D:\vms\boot.vhd') { Invoke-Failsim disk delete $path }
        (& $free) - $before | Should -Be (10GB - 4MB) -Because 'the VM new has swapped its own disk for an empty one'
        $null = Invoke-Failsim disk delete $child.Path --force
    }

    It 'goes back to a checkpoint' {
        Checkpoint-VM new first
        Set-VM new -ProcessorCount 2
        Start-VM new
        $second = $vm | Checkpoint-VM -SnapshotName second -Passthru
        $second.ParentSnapshotName | Should -Be 'first'
        Restore-VMSnapshot -VMName new -Name first -Confirm:$false
        "$($vm.State) $($vm.ProcessorCount) $($vm.ParentSnapshotName)" | Should -Be 'Off 1 first'
        Remove-VMSnapshot new first
        ($vm | Get-VMSnapshot | ForEach-Object { "$_<$($_.ParentSnapshotName)$($vm.ParentSnapshotId)>" }) |
            Should -Be 'second<>'
        $second | Restore-VMSnapshot
        $vm.ProcessorCount | Should -Be 2
        $second | Remove-VMSnapshot
        { $second | Restore-VMSnapshot } | Should -Throw '*unable to find a checkpoint*'
    }

    It 'has memory that can be resized while it is off' {
        Set-VMMemory new -DynamicMemoryEnabled $true -MinimumBytes 8MB -StartupBytes 32MB -MaximumBytes 64MB
        $memory = Get-VMMemory new
        "$($memory.Minimum / 1MB) $($vm.MemoryStartup / 1MB) $($vm.MemoryMaximum / 1MB) $($vm.DynamicMemoryEnabled)" |
            Should -Be '8 32 64 True'
        { Set-VM new -MemoryStartupBytes 128MB } | Should -Throw -ErrorId 'InvalidParameter,*'
        (Start-VM new -Passthru).MemoryAssigned | Should -Be 32MB
    }

    It 'has DVD drives, and disks that grow' {
        Add-VMDvdDrive new -Path setup.iso
        $vm.DVDDrives.Path | Should -Be "$volume\setup.iso"
        $vm.HardDrives | Should -HaveCount 1
        Get-VMDvdDrive new | Set-VMDvdDrive -Path $null
        (Get-VMDvdDrive new).Path | Should -BeNullOrEmpty
        Get-VMDvdDrive new | Remove-VMDvdDrive
        $vm.DVDDrives | Should -HaveCount 0
        ($vm.HardDrives | Resize-VHD -SizeBytes 200GB -Passthru).Size | Should -Be 200GB
    }

    It 'is renamed while it runs, and its objects follow' {
        Start-VM $vm
        Rename-VM new renamed
        "$($vm.State) $($vm.Name) $((Get-ClusterGroup renamed).State)" | Should -Be 'Running renamed Online'
        Set-VM $vm -NewVMName new
        (Get-VM new).Id | Should -Be $vm.Id
    }

    It 'leaves the cluster and joins it again' {
        Remove-ClusterGroup new -RemoveResources -Force
        $vm.IsClustered | Should -BeFalse
        (Get-ClusterGroup).Name | Should -Not -Contain new
        "$(Add-ClusterVirtualMachineRole new) $($vm.IsClustered)" | Should -Be 'new True'
    }
}

Describe 'Devices of a VM, and disk images' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
        $null = New-VM legacy 16MB -Generation 1
    }
    AfterAll { Remove-VM legacy -Force }

    It 'has IDE controllers and a floppy drive only in generation 1' {
        (Get-VMIdeController legacy).ControllerNumber | Should -Be 0, 1
        (Get-VMIdeController legacy -ControllerNumber 1).Drives.Name | Should -BeLike 'DVD Drive*'
        (Get-VMFloppyDiskDrive legacy).Name | Should -Be 'Diskette Drive'
        @(Get-VMIdeController web; Get-VMFloppyDiskDrive web).Count | Should -Be 0
    }

    It 'reads back the COM ports and the video resolution' {
        Set-VMComPort legacy 2 \\.\pipe\kernel
        (Get-VMComPort legacy).Path | Should -Be '', \\.\pipe\kernel
        Set-VMVideo legacy Single 800 600
        $video = Get-VMVideo legacy
        $video.HorizontalResolution, $video.VerticalResolution | Should -Be 800, 600
    }

    It 'keeps the ID of a renamed checkpoint' {
        $id = (Checkpoint-VM legacy before -Passthru).Id
        Rename-VMSnapshot legacy -Name before -NewName after
        Get-VMSnapshot legacy | ForEach-Object { "$($_.Name) $($_.Id)" } | Should -Be "after $id"
    }

    It '<_> returns nothing for a VM, and rejects an unknown VM' -ForEach @(
        'Get-VMAssignableDevice', 'Get-VMConnectAccess', 'Get-VMFibreChannelHba', 'Get-VMGpuPartitionAdapter'
        'Get-VMNetworkAdapterAcl', 'Get-VMNetworkAdapterExtendedAcl', 'Get-VMRemoteFx3dVideoAdapter'
    ) {
        $command = $_
        @(& $command legacy).Count | Should -Be 0
        { & $command nobody } | Should -Throw '*unable to find*nobody*'
    }

    It 'shows whether a disk image is attached' {
        $path = (New-VHD attached.vhdx 1GB).Path
        $null = Mount-DiskImage $path
        $image = Get-DiskImage $path
        $image.ImagePath, $image.Size, $image.Attached | Should -Be $path, 1GB, $true
        $null = Dismount-DiskImage $path
        (Get-DiskImage $path).Attached | Should -BeFalse
        $null = Invoke-Failsim disk delete $path
    }
}
