# ---- Storage ----

function Test-StorageMaintenance([object] $Node) {
    $isDrained = (Get-Word $Node State) -eq 'Paused' -and (Get-Word $Node DrainStatus) -ne 'NotInitiated'
    $HasPool -and ($isDrained -or ($ScaleUnits | Where-Object {
                $_.FriendlyName -eq $Node.Name -and "$(Get-Field $_ OperationalStatus)" -match 'Maintenance'
            }))
}

# A volume with tiers is as resilient as its weakest tier. Nested resiliency still tolerates only one node of two.
function Get-Resiliency([object] $Disk, [string] $Name) {
    $parts = @($Disk | Where-Object { Get-Field $_ ResiliencySettingName })
    if ($Disk -and -not $parts) { $parts = @(Read-Optional Get-StorageTier (@{ VirtualDisk = $Disk } + $OfNode)) }
    $weakest = $parts | Sort-Object { Get-Number $_ PhysicalDiskRedundancy } | Select-Object -First 1
    $losses = Get-Number $weakest PhysicalDiskRedundancy
    if ($null -eq $losses) {
        Add-Gap 'The resiliency of a Storage Spaces Direct volume is unknown, and is written as a two-way mirror' $Name
        $losses = 1
    }
    elseif ((Get-Word $Disk HealthStatus) -ne 'Healthy') {
        Add-Gap 'A virtual disk is not healthy, but failed drives and unfinished repairs are not in the file' $Name
    }
    $awareness = "$(Get-Field $weakest FaultDomainAwareness)"
    if ($awareness -eq 'PhysicalDisk') { $losses = 0 }
    elseif ($awareness -notin '', 'StorageScaleUnit') {
        Add-Gap 'The copies of a volume are in separate racks or chassis, but the file only separates nodes' $Name
    }
    $losses = [math]::Min([math]::Min($losses, 2), $Nodes.Count - 1)
    $isParity = "$(Get-Field $weakest ResiliencySettingName)" -eq 'Parity' -and $Nodes.Count -ge $losses + 2
    if ($isParity) { ('Simple', 'SingleParity', 'DualParity')[$losses] }
    else { ('Simple', 'TwoWayMirror', 'ThreeWayMirror')[$losses] }
}

function Format-SharedVolume([string] $Folder) {
    $name = Get-NameInFile volume $Folder
    $volume = $SharedVolumes | Where-Object {
        $path = Get-Field (Get-Field $_ SharedVolumeInfo | Select-Object -First 1) FriendlyVolumeName
        if ($path) { "$path" -match $VolumePath -and $Matches[1] -eq $Folder }
        else { $_.Name -in $Folder, "Cluster Virtual Disk ($Folder)" }
    } | Select-Object -First 1
    $resource = Get-Name $volume
    $disk = @($VirtualDisks | Where-Object { $resource -eq "Cluster Virtual Disk ($($_.FriendlyName))" }) +
        @($VirtualDisks | Where-Object { $_.FriendlyName -in $Folder, $resource }) | Select-Object -First 1
    $cutOff = @($LostPaths | Where-Object { $_.Name -eq $resource } | ForEach-Object { Get-Name $_.Node })
    if ($LostPaths -and -not $volume) {
        Add-Gap 'A node may reach a Cluster Shared Volume only through other nodes, which is not in the file' $name
    }
    Format-Entry (Format-Text $name) @(
        if ($volume -and (Get-Word $volume State) -in 'Offline', 'Failed') { 'state: offline' }
        if ($HasPool) { "Resiliency: $(Get-Resiliency $disk $name)" }
        Format-NameList UnreachableFrom host $cutOff)
}

# Returns the volume, the drive or the share that a path is on, as the file names it.
function Get-Root([string] $File) {
    if ($File -match $VolumePath) { "C:\ClusterStorage\$(Get-NameInFile volume $Matches[1])" }
    elseif ($File -match '^\\\\[^\\?]+\\[^\\]+') {
        if ($Anonymize) { "\\server\$(Get-NameInFile share $Matches[0])" } else { $Matches[0] }
    }
    elseif ($File -match '^\w:') { $Matches[0] }
    else { 'C:' }
}

# Only the root decides a verdict. So the rest is replaced if failsim might refuse it, or take it for a VM's first disk.
function Format-File([string] $File, [string] $Extension) {
    $root = Get-Root $File
    $isKept = -not $Anonymize -and $File.Length -lt 200 -and $File -notmatch '[;|=\p{C}]|[^\S ]' -and
        $File.StartsWith("$root\", 'OrdinalIgnoreCase') -and
        -not ($File -match $VolumePath -and $VmNames[$File -replace '^.*\\|\.vhdx$'])
    if (-not $isKept) { $File = "$root\file$($WrittenPaths.Count + 1).$Extension" }
    $WrittenPaths[$File] = $true
    Format-Text $File
}

# Returns the paths of the VM's disks, and of those parents of differencing disks that are somewhere else.
function Get-DiskPath([object] $Vm) {
    foreach ($file in @(Get-Field $Vm HardDrives | ForEach-Object { Get-Field $_ Path }) -match '\\') {
        $file
        for ($child = $file; $child; $child = $parent) {
            $parent = Get-Field (Read-Optional Get-VHD @{ Path = $child; ComputerName = $Vm.ComputerName }) ParentPath
            if ($parent -and (Get-Root $parent) -ne (Get-Root $child)) { $parent }
        }
    }
}

# If the VM's role has a disk of its own, a drive other than C: is taken for that disk, which moves with the role.
function Format-Storage([object] $Vm, [string] $Name, [bool] $HasClusterDisk) {
    $isKept = { $_ -match '\\' -and -not ($HasClusterDisk -and $_ -match '^[^c]:' -and $_ -match $LocalPath) }
    $folder = @(Get-Field $Vm ConfigurationLocation | Where-Object $isKept)
    $disks = [Collections.ArrayList] @(Get-DiskPath $Vm | Where-Object $isKept)
    $images = @(Get-Field $Vm DVDDrives | ForEach-Object { Get-Field $_ Path } | Where-Object $isKept)
    if (($folder + $disks + $images) -like '\\*') {
        Add-Gap 'The loss of a file share with the files of VMs is not analyzed' $Name
    }
    # Every VM of failsim has one disk on its own volume.
    foreach ($first in ($folder + $disks) -match $VolumePath | Select-Object -First 1) {
        $root = Get-Root $first
        "volume: $(Format-Text $root.Split('\')[-1])"
        $disks.Remove("$($disks | Where-Object { (Get-Root $_) -eq $root } | Select-Object -First 1)")
    }
    if ($disks.Count -gt $MostDrives) {
        $disks = @($disks | Group-Object { Get-Root $_ } | ForEach-Object { $_.Group[0] })
    }
    if ($disks) { "disks: [$(@($disks | ForEach-Object { Format-File $_ vhdx }) -join ', ')]" }
    if ($images) { "images: [$(@($images | ForEach-Object { Format-File $_ iso }) -join ', ')]" }
    foreach ($one in $folder -notmatch $VolumePath) {
        $shown = "$(Get-Root $one)\$Name"
        $WrittenPaths[$shown] = $true
        "folder: $(Format-Text $shown)"
    }
}
