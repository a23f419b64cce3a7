"""Scripts that provision VMs and their files in the sandbox."""
import pytest

from lab import Lab

pytestmark = pytest.mark.usefixtures("powershell")


def test_an_exported_vm_is_imported_as_a_copy_and_in_place(lab):
    assert lab.script(r"""
        $vm = New-VM old 32MB -NewVHDPath old.vhdx; $id = $vm.Id
        Set-VM old -ProcessorCount 3; Checkpoint-VM old first
        Export-VM old C:\out
        $file = Get-ChildItem C:\out -Recurse -Filter *.vmcx
        $file.DirectoryName
        try { Import-VM $file.FullName -ErrorAction Stop } catch { "$_" }
        $copy = $file | Import-VM -Copy -GenerateNewId -VhdDestinationPath C:\copy
        "$copy $($copy.Id -eq $id -or $copy -eq $vm) $($copy.ProcessorCount) $(Get-VMSnapshot $copy) $((Get-VHD $copy.HardDrives.Path).ParentPath)"
        try { $file | Import-VM -Copy -GenerateNewId -VhdDestinationPath C:\copy -ErrorAction Stop } catch { "$(Get-VM old*)" }
        Remove-VM $vm -Force
        $again = Import-VM $file.FullName
        "$again $($again.Id -eq $id) $($again.MemoryStartup / 1MB) $($again.Path)"
        $copy | Rename-VM -NewName fresh; "$($copy.VMName) $($copy.IsClustered)"
        """) == [r"C:\out\old\Virtual Machines", "VM 'old' already has this GUID.", r"old False 3 first C:\copy\old.vhdx",
                 "old old", r"old True 32 C:\out\old", "fresh False"]


def test_a_mounted_disk_keeps_its_format_and_its_files(lab):
    assert lab.script(r"""
        $null = New-VHD C:\data.vhdx 1GB | Mount-VHD -Passthru | Initialize-Disk -PassThru |
            New-Partition -UseMaximumSize -DriveLetter G | Format-Volume -NewFileSystemLabel data
        'kept' > G:\note.txt
        (Get-Item g:\NOTE.txt).DirectoryName
        try { Optimize-VHD C:\data.vhdx -ErrorAction Stop } catch { "$_" }
        Dismount-VHD C:\data.vhdx
        Test-Path G:\note.txt
        $volume = Mount-VHD C:\data.vhdx -ReadOnly -Passthru | Get-Disk | Get-Partition | Get-Volume
        Optimize-VHD C:\data.vhdx -Mode Full
        "$($volume.DriveLetter) $($volume.FileSystemLabel)"
        """) == ["G:\\", "The operation cannot be performed while the object is in use.",
                 r"'C:\data.vhdx' is in use.", "False", "G data"]
    assert lab.script(r"Get-Content G:\note.txt; (Get-CimInstance Win32_LogicalDisk).DeviceID") == ["kept", "C:", "G:"]


def test_the_files_of_a_vm_that_is_off_can_be_deleted(lab):
    assert lab.script(r"""
        $vm = New-VM gone 16MB -Path C:\vms -NewVHDPath C:\vms\gone\gone.vhdx -NewVHDSizeBytes 1GB
        (Get-ChildItem $vm.Path).Name
        Remove-Item $vm.Path -Recurse; Test-Path C:\vms\gone\gone.vhdx""") == ["Virtual Machines", "gone.vhdx", "False"]


def test_paths_of_shares_and_of_items_are_joined(lab):
    assert lab.script(r"""Join-Path \\files\backup web; '\\files\backup' | Join-Path -ChildPath db
        Get-Item C:\Windows | Join-Path -ChildPath Temp""") == [r"\\files\backup\web", r"\\files\backup\db", r"C:\Windows\Temp"]


def test_a_job_ends_normally_after_it_has_named_a_drive_that_does_not_exist(lab):
    assert lab.script(r"Join-Path Q:\vms web") == [r"Q:\vms\web"]


def test_a_script_knows_its_own_file_and_the_location_by_their_windows_paths(lab):
    assert lab.script(r"""pushd C:\Windows; '$MyInvocation.MyCommand.Path' > own.ps1; .\own.ps1; (Get-Item own.ps1).FullName
        [string] (Get-Location); (Get-Location -Stack).Count""") == [r"C:\Windows\own.ps1"] * 2 + [r"C:\Windows", "1"]


def test_a_document_and_a_program_can_be_called_by_their_paths(lab):
    assert lab.script(r"""cd C:\Windows; 1 > report.htm; & .\report.htm; $PWD.Path; & "$env:windir\System32\hostname.exe"
        """) == [r"C:\Windows", "node-1"]


def test_new_vm_has_the_defaults_of_windows(tmp_path):
    with Lab(tmp_path, "-n", "1") as lab:
        assert lab.script('$vm = New-VM plain; "$($vm.Generation) $($vm.HardDrives.Count) $($vm.DVDDrives.Count)"') == ["1 0 1"]
        assert lab.script("""
            (Get-VM plain).Version; (New-VM old -Version 8.0).Version; (Update-VMVersion old -Force -Passthru).Version
            """) == ["10.0", "8.0", "10.0"]


def test_renaming_the_folder_of_a_volume_renames_the_volume(lab):
    lab.failsim("volume", "add", "second")
    assert lab.script(r"""
        $vm = New-VM kept 16MB -NewVHDPath C:\ClusterStorage\second\kept.vhdx -NewVHDSizeBytes 1GB
        Rename-Item C:\ClusterStorage\second data
        (Get-ClusterSharedVolume data).Name; $vm.HardDrives.Path
        [string] (Get-ChildItem C:\ClusterStorage\data).Directory
        """) == ["data", r"C:\ClusterStorage\data\kept.vhdx", r"C:\ClusterStorage\data"]


def test_a_script_reads_back_what_it_has_configured_on_its_node(lab):
    assert lab.script(r"""
        $null = New-Item HKCU:\Software\mine; Set-ItemProperty HKCU:\Software\mine a 1; (Get-Item HKCU:\Software\mine).Name
        Set-Item WSMan:\localhost\Client\TrustedHosts * -Force; (Get-Item WSMan:\localhost\Client\TrustedHosts).Value
        (New-SmbShare logs C:\Windows -EncryptData $true -FullAccess LAB\ops).EncryptData
        "$((Grant-SmbShareAccess LOGS -AccountName guest -AccessRight Read -Force).AccessRight)"
        Remove-SmbShare logs -Force; (New-SmbShare logs C:\Windows | Get-SmbShareAccess).AccountName
        Get-NetAdapter | Set-NetAdapterAdvancedProperty -RegistryKeyword *JumboPacket -RegistryValue 9014
        (Get-NetAdapterAdvancedProperty).DisplayValue
        $group = Get-WmiObject MSCluster_ResourceGroup -Namespace root/mscluster -Filter "Name = 'web'"
        (Get-CimInstance -Query "ASSOCIATORS OF {$group} WHERE ResultClass = MSCluster_Node" -Namespace root/mscluster -ComputerName $null).Name
        """) == [r"HKEY_CURRENT_USER\Software\mine", "*", "True", "Full Read", "Everyone", "9014 Bytes", "node-1"]


def test_a_checkpoint_is_exported_with_its_own_hardware_by_a_background_job(lab):
    assert lab.script(r"""
        $vm = New-VM early 32MB; $first = Checkpoint-VM early first -Passthru
        Set-VM early -ProcessorCount 3; Checkpoint-VM early second
        "$(Get-VMSnapshot -ChildOf $first) $(Get-VMSnapshot -ParentOf $vm)"
        Start-Job { Export-VMSnapshot first C:\saved -VMName early; Test-Path C:\saved } | Receive-Job -Wait
        $copy = Get-ChildItem C:\saved -Recurse -Filter *.vmcx | Import-VM
        Restore-VMSnapshot $first
        "$($copy.ProcessorCount) $(@(Get-VMSnapshot $copy).Count) $($vm.ProcessorCount)"
        """) == ["second second", "True", "1 0 1"]


def test_a_disk_image_is_mounted_and_gets_another_letter(lab):
    assert lab.script(r"""
        $null = New-VHD C:\image.vhdx 1GB
        $null = Mount-DiskImage C:\image.vhdx | Get-Disk | Initialize-Disk -PassThru | New-Partition -UseMaximumSize -DriveLetter K | Format-Volume
        'kept' > K:\note.txt; Set-Partition -DriveLetter K -NewDriveLetter L; Get-Content L:\note.txt
        Resize-Partition -DriveLetter L -Size (Get-PartitionSupportedSize -DriveLetter L).SizeMax
        try { Resize-Partition -DriveLetter L -Size 1MB -ErrorAction Stop } catch { "$_" }
        (Dismount-DiskImage C:\image.vhdx).Attached
        """) == ["kept", "A partition has to fill its disk: give 1073741824.", "False"]


def test_the_configuration_of_a_vm_on_a_local_drive_moves_to_another(lab):
    assert lab.script(r"""$vm = New-VM local 16MB -NoVHD -Path F:\vms
        Move-VMStorage local -VirtualMachinePath E:\vms; $vm.Path""") == [r"E:\vms"]


def test_an_export_is_checked_before_it_is_imported(lab):
    assert lab.script(r"""
        $null = New-VMSwitch dmz -SwitchType Private
        New-VM edge 16MB -SwitchName dmz -NewVHDPath edge.vhdx | Export-VM -Path C:\checked
        $file = (Get-ChildItem C:\checked -Recurse -Filter *.vmcx).FullName
        (Compare-VM $file -ComputerName node-2).Incompatibilities.Message
        $report = Compare-VM -Path $file -Copy -GenerateNewId -VhdDestinationPath C:\edge
        $report.Incompatibilities.Count; Rename-VM edge former
        Start-BitsTransfer (Import-VM -CompatibilityReport $report).HardDrives.Path C:\edge\again.vhdx
        (Get-ChildItem C:\edge | Get-VHD).Path; (Compare-VM edge node-2).OperationType
        """) == ["node-2 has no switch 'dmz'.", "0", r"C:\edge\again.vhdx", r"C:\edge\edge.vhdx", "MoveVirtualMachine"]


def test_every_object_of_a_renamed_vm_has_the_new_name(lab):
    assert lab.script(r"""
        $vm = New-VM template 16MB -NoVHD; Rename-VM template clone; $vm.Name
        $other = New-VM template 32MB -NoVHD; Set-VM clone -NewVMName final
        "$vm $($vm.MemoryStartup / 1MB) $other"
        """) == ["clone", "final 16 template"]


def test_a_removed_vm_still_names_its_files(lab):
    assert lab.script(r"""
        $vm = New-VM past 16MB -Path C:\vms -NewVHDPath C:\vms\past.vhdx -NewVHDSizeBytes 1GB; Remove-VM past -Force
        $vm.Path; $vm.HardDrives.Path; $vm.NetworkAdapters.VlanSetting.AccessVlanId
        """) == [r"C:\vms\past", r"C:\vms\past.vhdx", "0"]


def test_a_disabled_adapter_is_cut_off_from_its_network(tmp_path):
    with Lab(tmp_path, "--networks", "2") as lab:
        assert lab.script("""
            (Disable-NetAdapter 'Ethernet 2' -CimSession node-3 -PassThru).Status
            try { Disable-NetAdapter Ethernet -CimSession node-3 -ErrorAction Stop } catch { "$_" -like '*last adapter*' }
            """) == ["Disabled", "True"]
        assert {fault["order"].split(" for=")[0] for fault in lab.failsim("fault", "list")} == {"isolate node-3 network=2"}
        assert lab.script("(Get-NetAdapter 'Ethernet 2' -CimSession node-3 | Enable-NetAdapter -PassThru).AdminStatus") == ["Up"]
        assert lab.failsim("fault", "list") == []
        assert lab.script("""
            $null = New-VMSwitch inner -SwitchType Internal
            (Disable-NetAdapter vEthernet* -PassThru | Restart-NetAdapter -PassThru).Status
            """) == ["Up"]


def test_a_disk_gets_its_letter_back_and_is_seen_at_once(lab):
    assert lab.script(r"""
        $disk = New-VHD C:\seed.vhdx 1GB; (Get-ItemProperty C:\seed.vhdx).Name
        ($disk | Mount-VHD -Passthru | Initialize-Disk -PassThru | New-Partition -UseMaximumSize -DriveLetter S |
            Format-Volume -FileSystem FAT32).FileSystemType
        Set-Content S:\data kept; Dismount-VHD C:\seed.vhdx; Mount-VHD C:\seed.vhdx; Get-Content S:\data; Dismount-VHD C:\seed.vhdx
        """) == ["seed.vhdx", "FAT32", "kept"]
