# Reads and mounts virtual hard disks, for the cmdlets of Hyper-V and of Windows.

function Get-VirtualDiskObject([object] $Node, [string] $Path) {
    $connection = (Get-Origin $Node).Connection
    $connection.Members['VirtualHardDisk'] ??= Get-ModelReader $connection VirtualHardDisk Microsoft.Vhd.PowerShell
    $row = Invoke-AsHyperV { Invoke-Api $connection GET objects, disk, (ConvertTo-WindowsPath $Path) }
    $fields = [ordered] @{ ComputerName = $Node.Name } + (& $connection.Members['VirtualHardDisk'] $row)
    $fields.Number = $fields.DiskNumber
    $disk = [pscustomobject] $fields
    $disk.PSObject.TypeNames.Insert(0, 'Microsoft.Vhd.PowerShell.VirtualHardDisk')
    $disk
}

function Assert-Detached([psobject] $Disk) {
    if ($Disk.Attached) { throw (New-Refusal ObjectInUse ResourceBusy "'$($Disk.Path)' is in use.") }
}

function Set-VirtualDiskSetting([object] $Node, [string] $Path, [Collections.IDictionary] $Values,
    [Collections.IDictionary] $Expected = @{}) {
    $body = (Format-PassiveField $Values) + (Get-ExpectedField $Expected)
    Invoke-AsHyperV { Invoke-Task (Get-Origin $Node).Connection POST disks, $Path, set $body }
}

function Get-FreeDriveLetter([string[]] $Taken) {
    ('D'..'Z').Where({
            "$_" -notin $Taken -and -not ($env:FAILSIM_DRIVE -and [IO.Directory]::Exists("$HOME/$_"))
        }, 'First')
}

function Mount-VirtualDisk([object] $Node, [psobject] $Disk, [bool] $IsReadOnly, [bool] $HasNoLetter) {
    Invoke-UntilUncontended {
        $row = Invoke-Api (Get-Origin $Node).Connection GET objects, disk, $Disk.Path
        Assert-Detached @{ Path = $row.path; Attached = $row.is_attached }
        $taken, $former = (Failsim\Get-Volume -ComputerName $Node).DriveLetter, $row.drive_letter
        $letter = $HasNoLetter ? '' : $former -and $former -notin $taken ? $former : (Get-FreeDriveLetter $taken)
        Set-VirtualDiskSetting $Node $Disk.Path @{
            MountedOn = $Node.Name; IsReadOnly = $IsReadOnly; IsOffline = $null; DriveLetter = $letter
        } -Expected @{ MountedOn = $row.mounted_on }
    }
}
