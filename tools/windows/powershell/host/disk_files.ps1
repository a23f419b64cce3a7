# Shows the virtual hard disks as files, and makes changes to those files in the cluster.
#
# The file of a disk holds one line that describes it. A file that describes another path is a copy, and becomes a new
# disk. A file that is in the list of the last synchronization but is gone has been deleted. An account has one such
# list.

$DiskHeader = 'failsim virtual hard disk '
$DiskList = "$HOME/disk-files.txt"
$DiskState = @{ FreshUntil = 0L; IsChanged = $false }
$RetryDisksMs = 2000
$FreshDisksMs = $env:FAILSIM_SWEEP ? [int]::MaxValue : $RetryDisksMs  # In a sweep, no other client changes a disk.
$Everywhere = [IO.EnumerationOptions] @{
    RecurseSubdirectories = $true; MatchCasing = 'CaseInsensitive'; AttributesToSkip = 'ReparsePoint'
}

# Returns nothing for a file that is not a disk.
function Read-DiskFile([string] $File) {
    if ($File -notmatch '\.a?vhdx?$' -or [IO.FileInfo]::new($File).get_Length() -gt 4KB) { return }
    $text = [IO.File]::ReadAllText($File)
    if ($text.StartsWith($DiskHeader, 'Ordinal')) { ConvertFrom-Answer $text.Substring($DiskHeader.Length) }
}

# The command line can give a disk a path that is invalid on Windows. Such a disk is not shown.
function Test-OnDrive([string] $File) { $File -match "^$([regex]::Escape($HOME))/[c-z]/" -and (Test-ValidPath $File) }

# Returns file -> disk, for the disks on a drive.
function Get-DiskByFile([hashtable] $Connection) {
    $disks = [Collections.Generic.Dictionary[string, hashtable]]::new([StringComparer]::OrdinalIgnoreCase)
    foreach ($row in Invoke-Api $Connection GET objects, disk) {
        $file = [Failsim.Paths]::ToLinux($row.path)
        if (-not (Test-OnDrive $file)) { continue }
        $disks[$file] = @{
            path = $row.path; size_bytes = $row.size_bytes; file_bytes = $row.file_bytes; type = $row.type.name
            parent = $row.parent
        }
    }
    $disks
}

# Returns the requests that the changed files stand for, each as { File, Method, Path, Body }.
function Get-DiskChange([Collections.IDictionary] $Disks, [Collections.IDictionary] $Files, [string[]] $Before) {
    foreach ($file in $Files.Keys) {
        $source, $path = $Files[$file], (ConvertTo-WindowsPath $file)
        if ([Failsim.Paths]::ToLinux($source.path) -eq $file) { continue }
        if ($Disks.ContainsKey($file)) {
            @{ File = $path; Method = 'DELETE'; Path = 'disks', $path; Body = @{ force = $true } }
        }
        $body = $source.parent ? @{ parent = $source.parent } :
            @{ size_bytes = $source.size_bytes; fixed = $source.type -eq 'Fixed' }
        @{ File = $path; Method = 'POST'; Path = 'disks'; Body = $body + @{ path = $path } }
    }
    $gone = $Before.Where({ $Disks.ContainsKey($_) -and -not $Files.ContainsKey($_) })
    foreach ($disk in $gone.ForEach({ $Disks[$_] }) | Sort-Object { -not $_.parent }) {
        @{ File = $disk.path; Method = 'DELETE'; Path = 'disks', $disk.path; Body = @{ force = $true } }
    }
}

# Returns a message for each change that the cluster has refused. Its file is restored.
function Update-DiskFile([IO.FileStream] $List) {
    $connection = Get-Connection
    $files = [Collections.Generic.Dictionary[string, hashtable]]::new([StringComparer]::OrdinalIgnoreCase)
    Sync-VolumeFolder $connection $List
    $disks = Get-DiskByFile $connection
    $found = @(Get-DriveFolder).ForEach({ [IO.Directory]::GetFiles("$HOME/$($_.Name)/", '*.*vhd*', $Everywhere) })
    foreach ($file in $found) {
        $described = Read-DiskFile $file
        # The copy of a checkpoint's disk is an ordinary file.
        if ($described -and ($file -notmatch '\.avhdx?$' -or [Failsim.Paths]::ToLinux($described.path) -eq $file)) {
            $files[$file] = $described
        }
    }
    $changes = @(Get-DiskChange $disks $files ([IO.StreamReader]::new($List).ReadToEnd() -split "`0"))
    foreach ($change in $changes) {
        try { Invoke-Task $connection $change.Method $change.Path $change.Body }
        catch [ApplicationException] { "The change to '$($change.File)' has been undone: $($_.Exception.Message)" }
    }
    if ($changes) { $disks = Get-DiskByFile $connection }
    $List.SetLength(0)  # If this call is interrupted, no missing file may count as deleted.
    foreach ($file in $files.Keys) { if (-not $disks.ContainsKey($file)) { [IO.File]::Delete($file) } }
    foreach ($file in $disks.Keys) {
        $disk = $disks[$file]
        if ($files.ContainsKey($file) -and -not $disk.Keys.Where({ $disk[$_] -cne $files[$file][$_] })) { continue }
        $null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($file))
        [IO.File]::WriteAllText($file, $DiskHeader + (ConvertTo-Json $disk -Compress))
    }
    $List.Write([Text.Encoding]::UTF8.GetBytes($disks.Keys -join "`0"))
    Sync-VmFile $connection
}

# Without a quorum, the files stay as they are until a later call.
function Sync-DiskFile {
    $DiskState.IsChanged, $DiskState.FreshUntil = $false, ([Environment]::TickCount64 + $FreshDisksMs)
    $errors, $list = @($global:Error), (Open-LockedFile $DiskList)
    try { $refusals = @(Update-DiskFile $list) }
    catch [ApplicationException] {
        $DiskState.FreshUntil = [Environment]::TickCount64 + $RetryDisksMs  # The refusal may have taken that long.
        $isUnserved = $_.Exception.Data['Id'] -eq 'ClusterEndpointNotRegistered' -or
            $_.Exception.Data['Code'] -eq 1726  # This is RPC_S_CALL_FAILED.
        $refusals = @(if (-not $isUnserved) { $_.Exception.Message })
    }
    catch [IO.IOException] { $refusals = @("The files of the disks cannot be updated: $($_.Exception.Message)") }
    finally { $list.Dispose() }
    $global:Error.Clear()
    $global:Error.AddRange($errors)
    foreach ($refusal in $refusals) { $Host.UI.WriteErrorLine($refusal) }
    if ($refusals) { $DiskState.HasFailed = $true }
}

# The host calls this after a job. Returns whether the cluster has refused a change to a file.
function Complete-DiskFile {
    if ($DiskState.IsChanged) { Sync-DiskFile }
    [bool] $DiskState['HasFailed']
    $DiskState.FreshUntil, $DiskState.HasFailed, $DriveState.IsCurrent = 0L, $false, $false
    Remove-DataDrive
}

function Update-StaleDiskFile {
    Sync-DataDrive
    if ($DiskState.IsChanged -or [Environment]::TickCount64 -gt $DiskState.FreshUntil) { Sync-DiskFile; Sync-DataDrive }
}

Add-CommandHook { Update-StaleDiskFile } Test-Path, Get-Item, Get-ChildItem, Resolve-Path, Push-Location, Set-Location,
    gi, gci, dir, ls, cd, pushd, Get-ItemProperty, Get-ItemPropertyValue, Set-ItemProperty, Get-FileHash, Convert-Path,
    gp
Add-CommandHook { Update-StaleDiskFile; $DiskState.IsChanged = $true } Copy-Item, Move-Item, Remove-Item, Rename-Item,
    copy, cp, cpi, move, mv, mi, del, erase, rd, ri, rm, rmdir, ren, rni
Add-CommandHook {
    param([Management.Automation.CommandLookupEventArgs] $lookup)
    if ($DiskState.IsChanged) { Sync-DiskFile }
    if ($lookup.CommandName -ne 'Get-VM' -or -not $env:FAILSIM_SWEEP) { $DiskState.FreshUntil = 0L }
} @(
    (Get-Module Hyper-V).ExportedFunctions.Keys -match 'VHD|HardDisk|-VM$|Snapshot|Storage'
    'Export-VMCheckpoint', 'Add-ClusterSharedVolume', 'Get-ClusterSharedVolume', 'New-Volume')

# Returns nothing for the root of a drive. As a string, a folder is its OriginalPath.
function Get-ParentFolder([string] $Path) {
    $above = [IO.Path]::GetDirectoryName($Path.TrimEnd('\', '/'))
    if (-not $above) { return }
    $folder = [IO.DirectoryInfo]::new([Failsim.Paths]::ToLinux($above))
    [IO.FileSystemInfo].GetField('OriginalPath', 'NonPublic, Instance').SetValue($folder, [string] $above)
    $folder
}

# Items and locations have Windows paths, and a disk has the length of its data.
$fullName = { windows\ConvertTo-WindowsPath ($this.PSObject.Properties['GivenPath']?.Value ?? $this.get_FullName()) }
Add-TypeProperty System.Management.Automation.PathInfo @{
    Path = { windows\ConvertTo-WindowsPath $this.get_Path() }
    ProviderPath = { windows\ConvertTo-WindowsPath $this.get_ProviderPath() }
}
Add-TypeMethod System.Management.Automation.PathInfo @{ ToString = { $this.Path } }
$ownPath = { windows\ConvertTo-WindowsPath $this.get_Path() }
Add-TypeProperty System.Management.Automation.ExternalScriptInfo @{
    Path = $ownPath; Definition = $ownPath; Source = $ownPath
}
foreach ($type in 'FileHashInfo', 'MatchInfo') {
    Add-TypeProperty "Microsoft.PowerShell.Commands.$type" @{ Path = $ownPath }
}
$leafName = { $this.get_Name() -replace '^.*\\(?=.)' }  # A cast or ::new keeps the backslashes of its path.
$parent = { windows\Get-ParentFolder $this.FullName }
Add-TypeProperty System.IO.DirectoryInfo @{ Name = $leafName; FullName = $fullName; Parent = $parent }
Add-TypeProperty System.IO.FileInfo @{
    Name = $leafName; FullName = $fullName; DirectoryName = { [IO.Path]::GetDirectoryName($this.FullName) }
    Directory = $parent
    Length   = {
        $this.Exists -and $this.Extension -like '.*vhd*' ?
            (windows\Read-DiskFile $this.get_FullName())?['file_bytes'] ?? $this.get_Length() : $this.get_Length()
    }
}
