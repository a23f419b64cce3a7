# Virtual hard disks. A disk is an entry in a list that the cluster stores, not a file.

function ConvertTo-DiskPath([string] $Path) {
    if ($Path -notmatch '\.vhdx?\z') { throw (New-Refusal InvalidParameter InvalidArgument "'$Path' has to end in .vhdx or .vhd.") }
    $Path = $Path.Replace('/', '\')
    $Path -match '^(\w:|\\)' ? $Path : "$($Constants.Volume)\$($Path -replace '^\.\\')"
}

# Nothing if there is none.
function Get-DiskAt([hashtable] $Connection, [string] $Path) {
    foreach ($disk in Get-MadeDisk $Connection) { if ($disk.Path -eq $Path) { return $disk } }
    foreach ($name in (Get-RowTable $Connection VirtualMachine).get_Keys()) {
        if ((Get-OwnDiskPath $name) -eq $Path) { return Get-OwnDisk (Find-ClusterObject $Connection VirtualMachine $name) }
    }
}

function Find-Disk([hashtable] $Connection, [string] $Path) {
    (Get-DiskAt $Connection (ConvertTo-DiskPath $Path)) ??
        $(throw (New-Refusal ObjectNotFound ObjectNotFound "'$Path' is not an existing virtual hard disk file."))
}

# The first VM that has it in a drive. Each costs a request, so one whose name is in the path is asked first.
function Get-Holder([hashtable] $Connection, [string] $Path) {
    $rows = (Get-RowTable $Connection VirtualMachine).get_Values() | Sort-Object { -not $Path.Contains($_.name) }
    foreach ($row in $rows) {
        $machine = New-ClusterObject $Connection VirtualMachine $row
        if (@((Get-VmSetting $machine).Drives).Where({ $_.Path -eq $Path })) { return $machine }
    }
}

# A disk that Add-Disk may store.
function New-Disk([hashtable] $Connection, [string] $Path, [uint64] $Size, [string] $Type, [string] $Parent) {
    $disk = @{ Path = ConvertTo-DiskPath $Path; Size = $Size; Type = $Type; Parent = $Parent }
    if (Get-DiskAt $Connection $disk.Path) { throw (New-Refusal ERROR_FILE_EXISTS ResourceExists "The file '$Path' exists.") }
    if ($Size -lt 3MB -or $Size -gt 64TB) { throw (New-Refusal InvalidParameter InvalidArgument 'The size of a disk has to be between 3MB and 64TB.') }
    if ($Type -eq 'Fixed' -and $disk.Path -like "$($Constants.Volume)\*" -and $Size -gt $Constants.VolumeBytes - (Get-VolumeUse $Connection)) {
        throw (New-Refusal ERROR_DISK_FULL LimitsExceeded "The Cluster Shared Volume has insufficient free space for '$Path'.")
    }
    $disk
}

function Add-Disk([hashtable] $Connection, [hashtable] $Disk) {
    Update-Stored $Connection cluster VirtualHardDisks @{ All = @(Get-MadeDisk $Connection) + $Disk }
}

# No script can delete a disk as a file, so it goes with the last VM that had it, unless it is a parent.
function Remove-UnusedDisk([hashtable] $Connection, [string[]] $Paths) {
    $disks = @(Get-MadeDisk $Connection)
    $parents = $disks.ForEach({ $_.Parent })
    $kept = $disks.Where({ $_.Path -notin $Paths -or $_.Path -in $parents -or (Get-Holder $Connection $_.Path) })
    if ($kept.Count -lt $disks.Count) { Update-Stored $Connection cluster VirtualHardDisks @{ All = @($kept) } }
}

function ConvertTo-Vhd([object] $Node, [hashtable] $Disk) {
    $holder = Get-Holder (Get-Origin $Node).Connection $Disk.Path
    [pscustomobject] @{
        PSTypeName              = 'Microsoft.Vhd.PowerShell.VirtualHardDisk'
        ComputerName            = $Node.Name
        Path                    = $Disk.Path
        VhdFormat               = [Microsoft.Vhd.PowerShell.VhdFormat] $Disk.Path.Split('.')[-1]
        VhdType                 = [Microsoft.Vhd.PowerShell.VhdType] $Disk.Type
        FileSize                = Get-DiskFileSize $Disk
        Size                    = [uint64] $Disk.Size
        ParentPath              = $Disk.Parent
        FragmentationPercentage = 0
        Attached                = $holder -and $holder.State -in 'Running', 'Paused'
    }
}

# The paths that a path, a drive, the id of a VM or an object with a VMId stands for.
function Get-DiskPath([hashtable] $Connection, [psobject] $Source) {
    if ($Source -is [Microsoft.HyperV.PowerShell.HardDiskDrive]) { return $Source.Path }
    $id = $Source.PSObject.Properties['VMId'] ? $Source.VMId : $Source -as [guid]
    if (-not $id) { return $Source.PSObject.Properties['Path'] ? $Source.Path : "$Source" }
    $found = @(Get-ClusterObject $Connection VirtualMachine).Where({ $_.Id -eq $id })
    if (-not $found) { throw (New-MissingIdRefusal $id) }
    foreach ($drive in (Get-VmSetting $found[0]).Drives) { $drive.Path }
}

function Get-VHD {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMId')] [psobject[]] $Path, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        foreach ($node in Invoke-OnComputer $PSCmdlet { $args[0] }) {
            $connection = (Get-Origin $node).Connection
            foreach ($source in $Path) {
                foreach ($file in Invoke-Step $PSCmdlet { Get-DiskPath $connection $source } $source) {
                    Invoke-Step $PSCmdlet { ConvertTo-Vhd $node (Find-Disk $connection $file) } $file
                }
            }
        }
    }
}

function New-VHD {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Dynamic')]
    param([Parameter(Mandatory, Position = 0)] [string] $Path,
        [Parameter(Mandatory, ParameterSetName = 'Dynamic', Position = 1)]
        [Parameter(Mandatory, ParameterSetName = 'Fixed', Position = 1)] [uint64] $SizeBytes,
        [Parameter(ParameterSetName = 'Dynamic')] [switch] $Dynamic,
        [Parameter(Mandatory, ParameterSetName = 'Fixed')] [switch] $Fixed,
        [Parameter(Mandatory, ParameterSetName = 'Differencing')] [string] $ParentPath,
        [Parameter(ParameterSetName = 'Differencing')] [switch] $Differencing, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        $connection = (Get-Origin $args[0]).Connection
        $parent = $ParentPath ? (Find-Disk $connection $ParentPath) : @{ Path = ''; Size = $SizeBytes }
        $disk = New-Disk $connection $Path $parent.Size $PSCmdlet.ParameterSetName $parent.Path
        if (-not (Confirm-Change $PSCmdlet $Path)) { return }
        Add-Disk $connection $disk
        ConvertTo-Vhd $args[0] $disk
    }
}
