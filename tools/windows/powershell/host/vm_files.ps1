# Shows the configuration and state files of the registered VMs, so that scripts can find, measure and copy them. Their
# content stays in the cluster database, so a deleted file comes back, and a copy cannot be imported.

$VmFileList = "$HOME/vm-files.txt"
$MostVmsWithFiles = 1000  # The account's RAM disk has a limited number of files.
$VmFileText = 'failsim keeps the content of this file in the cluster database.'

# The caller holds the lock of disk_files.ps1. An export that was registered in place keeps its own file.
function Sync-VmFile([hashtable] $Connection) {
    $query = "SELECT ConfigurationDataRoot, ConfigurationFile FROM Msvm_VirtualSystemSettingData " +
        "WHERE VirtualSystemType LIKE '%:System:%'"
    $wanted = [Collections.Generic.HashSet[string]]::new([StringComparer]::OrdinalIgnoreCase)
    $vms = (Invoke-Api $Connection POST wmi, query @{ namespace = 'root/hypervcluster/v2'; query = $query }).instances
    foreach ($vm in $vms | Select-Object -First $MostVmsWithFiles) {
        $file = [Failsim.Paths]::ToLinux("$($vm.properties.ConfigurationDataRoot)\$($vm.properties.ConfigurationFile)")
        if (Test-OnDrive $file) {
            foreach ($extension in 'vmcx', 'VMRS') {
                $null = $wanted.Add([IO.Path]::ChangeExtension($file, $extension))
            }
        }
    }
    $stopped = $null
    foreach ($file in (Read-FleetingFile $VmFileList) -split "`0") {
        if ($wanted.Contains($file) -or (Read-FleetingFile $file) -cne $VmFileText) { continue }
        # The VM of a stopped role is missing from WMI, but keeps its files.
        $stopped ??= @(Invoke-Api $Connection GET objects, vm -Query @{ where = 'is_registered=FALSE' })
        if ($stopped.Where({ $file -like "*/$($_.vm_id).*" })) { $null = $wanted.Add($file) }
        else { [IO.File]::Delete($file) }
    }
    [IO.File]::WriteAllText($VmFileList, $wanted -join "`0")
    foreach ($file in $wanted) {
        if ([IO.File]::Exists($file)) { continue }
        $null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($file))
        [IO.File]::WriteAllText($file, $VmFileText)
    }
}
