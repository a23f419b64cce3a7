# The folders of shared volumes, and the drives besides C:. The files of a drive are in $HOME/LETTER.
#
# If a formatted volume has the letter, that is a link to $HOME/volumes/GUID, so the files stay with the volume when its
# letter changes. Scripts also name the drives of their own servers, so any other letter is a folder that appears when
# something is created in it.

$DriveState = @{ IsCurrent = $false }
$DataDriveDescription = 'Local Disk'

function Get-DriveFolder { [IO.DirectoryInfo]::new($HOME).GetDirectories('?').Where({ $_.Name -match '[c-z]' }) }

# PowerShell mounts and removes drives by itself, too. The description tells ours from those.
function Remove-DataDrive([string[]] $Except) {
    foreach ($drive in $ExecutionContext.SessionState.Drive.GetAll()) {
        if ($drive.Description -eq $DataDriveDescription -and $drive.Name -notin $Except) {
            $ExecutionContext.SessionState.Drive.Remove($drive.Name, $true, 'Global')
        }
    }
}

# Without $Target, the link is only removed. A folder in its place is kept aside.
function Set-DriveLink([string] $Letter, [string] $Target) {
    $list, $place = (Open-LockedFile $DiskList), [IO.DirectoryInfo]::new("$HOME/$Letter")
    try {
        $list.SetLength(0)  # The disks that had this letter must not count as deleted.
        if ($Target) { $null = [IO.Directory]::CreateDirectory($Target) }
        if ($place.LinkTarget) { $place.Delete() } elseif ($place.Exists) { $place.MoveTo("$HOME/volumes/$(New-Guid)") }
        if ($Target) { $null = [IO.Directory]::CreateSymbolicLink("$HOME/$Letter", $Target) }
    }
    finally { $list.Dispose() }
}

# The folder of a shared volume has a hidden file with the volume's name. If that file is in another folder, a script
# has renamed the folder, and the volume gets the new name. Returns a message if the cluster refuses that.
function Sync-VolumeFolder([hashtable] $Connection, [IO.FileStream] $List) {
    $root = [IO.Directory]::CreateDirectory($Constants.VolumesRoot).get_FullName()
    $names = @(Invoke-Api $Connection GET volumes).name
    foreach ($folder in [IO.Directory]::GetDirectories($root)) {
        $old, $new = (Read-FleetingFile "$folder/.volume"), [IO.Path]::GetFileName($folder)
        if ($old -notin $names -or [IO.Directory]::Exists("$root/$old")) { continue }
        try { Invoke-Task $Connection POST volumes, $old, rename @{ to = $new } }
        catch [ApplicationException] {
            [IO.Directory]::Move($folder, "$root/$old")
            "The change to '$(ConvertTo-WindowsPath $folder)' has been undone: $($_.Exception.Message)"
            continue
        }
        $names = @(Invoke-Api $Connection GET volumes).name
        $List.SetLength(0)  # The files of the disks describe their old paths, so they are written again.
        foreach ($file in [IO.Directory]::GetFiles($folder, '*.*vhd*', $Everywhere)) {
            if (Read-DiskFile $file) { [IO.File]::Delete($file) }
        }
    }
    foreach ($name in $names) {
        $null = [IO.Directory]::CreateDirectory("$root/$name")
        if ((Read-FleetingFile "$root/$name/.volume") -cne $name) {
            [IO.File]::WriteAllText("$root/$name/.volume", $name)
        }
    }
}

# Without a quorum, the links stay as they are.
function Sync-DriveLink {
    if (Test-Manager .) { return }
    $body = @{
        namespace = 'root/cimv2'; computer = $env:COMPUTERNAME
        query = "SELECT * FROM Win32_Volume WHERE FileSystem <> ''"
    }
    try { $volumes = (Invoke-Api (Get-Connection) POST wmi, query $body).instances.properties }
    catch [ApplicationException] { return Clear-Refusal $_.Exception }
    $targets = @{}
    foreach ($folder in Get-DriveFolder) { $targets[$folder.Name] = $null }
    foreach ($volume in $volumes) {
        if ($volume.DriveLetter -cmatch '^([D-Z]):\z') {
            $targets[$Matches[1]] = "$HOME/volumes/$($volume.DeviceID -replace '^.*\{|\}.*')"
        }
    }
    foreach ($letter in $targets.Keys) {
        if ([IO.FileInfo]::new("$HOME/$letter").LinkTarget -ne $targets[$letter]) {
            Set-DriveLink $letter $targets[$letter]
        }
    }
    Remove-DataDrive -Except (Get-DriveFolder).Name
}

function Sync-DataDrive {
    if (-not $DriveState.IsCurrent) { $DriveState.IsCurrent = $true; Sync-DriveLink }
    foreach ($letter in (Get-DriveFolder).Name) {
        if ($letter -in $ExecutionContext.SessionState.Drive.GetAll().Name) { continue }
        $quietly = @{ WhatIf = $false; Confirm = $false; Verbose = $false }
        $null = New-PSDrive $letter FileSystem "$HOME/$letter" -Description $DataDriveDescription -Scope Global @quietly
    }
}

Add-CommandHook { Sync-DataDrive } New-Item, ni, Join-Path, Get-PSDrive, Out-File, Set-Content, Add-Content,
    Get-Content, Export-Csv, Import-Csv, Start-Transcript, New-VM, Export-VM, Import-VM
Add-CommandHook { Update-StaleDiskFile; $DriveState.IsCurrent = $false } New-Partition, Set-Partition, Format-Volume,
    Clear-Disk, Mount-VHD, Dismount-VHD, Mount-DiskImage, Dismount-DiskImage

# A letter without a volume shares the space of C:.
function Get-DriveSpace([Management.Automation.PSDriveInfo] $Drive) {
    if ($Drive.Name -notmatch '^[c-z]\z') { return }
    $volumes = @(Failsim\Get-Volume)
    $volume = @($volumes.Where({ $_.DriveLetter -eq $Drive.Name }); $volumes.Where({ $_.DriveLetter -eq 'C' }))[0]
    @{ Free = $volume.SizeRemaining; Used = $volume.Size - $volume.SizeRemaining }
}
Add-TypeProperty System.Management.Automation.PSDriveInfo @{
    Free = { (windows\Get-DriveSpace $this)?.Free }; Used = { (windows\Get-DriveSpace $this)?.Used }
    Root = { windows\ConvertTo-WindowsPath $this.get_Root() }
}
