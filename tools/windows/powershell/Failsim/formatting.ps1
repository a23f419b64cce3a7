# Initialises, partitions and formats an available disk or a mounted virtual hard disk. A disk has one partition, which
# fills it. The result is stored with the disk, which keeps it when it joins the cluster or is mounted again.

# Returns the disk's name in /v1/properties.
function Get-DiskOwner([object] $Node, [psobject] $Disk) {
    $connection = (Get-Origin $Node).Connection
    if ($Disk.IsSystem) {
        throw (New-Refusal ERROR_ACCESS_DENIED PermissionDenied 'The system disk cannot be changed.')
    }
    if (-not $Disk.IsClustered) {
        $available = @(Get-ClusterObject $connection ClusterDiskInfo).Where({ $_.Number -eq $Disk.Number })
        return "available_disk/$available"
    }
    $name = (Invoke-Wql $Node root/mscluster "SELECT Name FROM MSCluster_Disk WHERE Number = $($Disk.Number)").Name
    $volume = @(Get-ClusterObject $connection ClusterSharedVolume) -eq $name
    $volume ? "volume/$((Get-Row $volume[0]).name)" : "resource/$name"
}

# Returns the disks that the cmdlet names, as they are now. A partition or a volume stands for its disk.
function Select-Disk([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node) {
    $bound, $disks = $Cmdlet.MyInvocation.BoundParameters, @(Get-Disk -ComputerName $Node)
    if ($bound.ContainsKey('Number')) { return Select-Matching $Cmdlet $disks @{ Number = 'Number' } }
    $filters = @{ DriveLetter = 'DriveLetter'; FileSystemLabel = 'FileSystemLabel' }
    $given = $bound['InputObject'] ?? (Select-Matching $Cmdlet @(Get-Volume -ComputerName $Node) $filters)
    foreach ($one in $given) {
        $text = "$($one.PSObject.Properties['Guid']?.Value) $($one.PSObject.Properties['Path']?.Value)"
        # The serial number of a disk is the GUID of its volume.
        $found = $disks.Where({
                $text.Contains($_.Guid) -or $text.Contains($_.SerialNumber) -or $text.Trim() -eq $_.Location
            })
        if (-not $found) {
            throw (New-Refusal PSArgument InvalidArgument 'The object is not a disk, a partition or a volume.')
        }
        $found
    }
}

# Stores the entries that $Change returns for each disk, and returns the disks as they are afterwards.
function Edit-Disk([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Change, [switch] $EvenClustered,
    [switch] $EvenProtected) {
    Invoke-OnComputer $Cmdlet {
        param([object] $node)
        foreach ($disk in Select-Disk $Cmdlet $node) {
            $owner = Get-DiskOwner $node $disk
            if ($disk.IsClustered -and -not $EvenClustered) { throw (New-DiskRefusal $disk 'belongs to the cluster') }
            if (($disk.IsOffline -or $disk.IsReadOnly) -and -not $EvenProtected) {
                throw (New-DiskRefusal $disk 'is offline or read-only')
            }
            $changes = & $Change $disk
            if (-not (Confirm-Change $Cmdlet "disk $($disk.Number)")) { continue }
            if ($disk.Location -match '\.vhdx?\z') { Set-VirtualDiskSetting $node $disk.Location $changes }
            else { Set-ListEntry (Get-Origin $node).Connection $owner DiskLayout $changes }
            Get-Disk $disk.Number -ComputerName $node
        }
    }
}

function New-DiskRefusal([psobject] $Disk, [string] $Reason) {
    New-Refusal ERROR_INVALID_STATE InvalidOperation "Disk $($Disk.Number) $Reason."
}

$WithoutPartition = @{ Partitions = 0; FileSystem = ''; Label = ''; DriveLetter = $null; AllocationUnitSize = 0 }

function Set-Disk {
    # .SYNOPSIS
    # Sets whether an available disk or a mounted virtual hard disk is offline or read-only.
    [CmdletBinding(DefaultParameterSetName = 'Number')]
    param([Parameter(Mandatory, ParameterSetName = 'Number', Position = 0)] [uint32] $Number,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject[]] $InputObject,
        [bool] $IsOffline, [bool] $IsReadOnly, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $null = Edit-Disk $PSCmdlet -EvenProtected {
            Get-GivenProperty $PSCmdlet @{ IsOffline = 'IsOffline'; IsReadOnly = 'IsReadOnly' }
        }
    }
}

function Initialize-Disk {
    # .SYNOPSIS
    # Gives a blank disk a partition style, and makes the disk online and writable.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Number')]
    param([Parameter(Mandatory, ParameterSetName = 'Number', Position = 0)] [uint32[]] $Number,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject[]] $InputObject,
        [ValidateSet('GPT', 'MBR')] [string] $PartitionStyle = 'GPT', [switch] $PassThru,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Edit-Disk $PSCmdlet -EvenProtected {
            param([psobject] $disk)
            if ($disk.PartitionStyle -ne 'RAW') { throw (New-DiskRefusal $disk 'has already been initialised') }
            $WithoutPartition + @{
                PartitionStyle = $PartitionStyle.ToUpperInvariant(); IsOffline = $null; IsReadOnly = $null
            }
        } | Where-Object { $PassThru }
    }
}

function Clear-Disk {
    # .SYNOPSIS
    # Removes the partition and the partition style of a disk. No disk has an OEM partition, so -RemoveOEM changes
    # nothing.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Number')]
    param([Parameter(Mandatory, ParameterSetName = 'Number', Position = 0)] [uint32[]] $Number,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject[]] $InputObject,
        [switch] $RemoveData, [switch] $RemoveOEM, [switch] $PassThru, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Edit-Disk $PSCmdlet {
            param([psobject] $disk)
            if ($disk.PartitionStyle -eq 'RAW') { throw (New-DiskRefusal $disk 'has not been initialised') }
            if ($disk.NumberOfPartitions -and -not $RemoveData) {
                throw (New-DiskRefusal $disk 'has a partition: add -RemoveData')
            }
            $WithoutPartition + @{ PartitionStyle = 'RAW' }
        } | Where-Object { $PassThru }
    }
}

function New-Partition {
    # .SYNOPSIS
    # Creates the only partition of a disk. The partition always fills the disk, so -UseMaximumSize is required.
    [CmdletBinding(DefaultParameterSetName = 'Number')]
    param([Parameter(Mandatory, ParameterSetName = 'Number', Position = 0)] [Alias('DiskNumber')] [uint32[]] $Number,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject[]] $InputObject,
        [Parameter(Mandatory)] [switch] $UseMaximumSize, [switch] $AssignDriveLetter,
        [ValidatePattern('^[a-z]$')] [string] $DriveLetter, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Edit-Disk $PSCmdlet {
            param([psobject] $disk)
            if ($disk.PartitionStyle -eq 'RAW') { throw (New-DiskRefusal $disk 'has not been initialised') }
            if ($disk.NumberOfPartitions) { throw (New-DiskRefusal $disk 'has no free space') }
            $taken = (Get-Volume -ComputerName $disk.PSComputerName).DriveLetter
            if ($DriveLetter -and $DriveLetter -in $taken) {
                throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The drive letter $DriveLetter is in use.")
            }
            $letter = $DriveLetter ? $DriveLetter.ToUpperInvariant() :
                $AssignDriveLetter ? (Get-FreeDriveLetter $taken) : $null
            @{ Partitions = $null; FileSystem = ''; Label = ''; DriveLetter = $letter }
        } | ForEach-Object { Get-Partition $_.Number -ComputerName $_.PSComputerName }
    }
}

function Format-Volume {
    # .SYNOPSIS
    # Sets the file system, label and allocation unit size of a volume, but deletes no files. A full format takes no
    # longer than a quick one.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Letter')]
    param([Parameter(Mandatory, ParameterSetName = 'Letter', Position = 0)] [char[]] $DriveLetter,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [Alias('Partition')]
        [psobject[]] $InputObject, [ValidateSet('FAT', 'FAT32', 'NTFS', 'ReFS')] [string] $FileSystem = 'NTFS',
        [string] $NewFileSystemLabel, [Alias('ClusterSize')] [uint32] $AllocationUnitSize = 4KB, [switch] $Force,
        [switch] $Full, [switch] $UseLargeFRS, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Write-Unsimulated $PSCmdlet UseLargeFRS
        Edit-Disk $PSCmdlet {
            param([psobject] $disk)
            if (-not $disk.NumberOfPartitions) { throw (New-DiskRefusal $disk 'has no partition') }
            @{
                FileSystem = $FileSystem -eq 'ReFS' ? 'ReFS' : $FileSystem.ToUpperInvariant()
                Label = $NewFileSystemLabel; AllocationUnitSize = $AllocationUnitSize
            }
        } | ForEach-Object {
            Get-Partition $_.Number -ComputerName $_.PSComputerName | Get-Volume -ComputerName $_.PSComputerName
        }
    }
}

function Set-Volume {
    # .SYNOPSIS
    # Changes the label of a volume.
    [CmdletBinding(DefaultParameterSetName = 'Letter')]
    param([Parameter(Mandatory, ParameterSetName = 'Letter')] [char] $DriveLetter,
        [Parameter(Mandatory, ParameterSetName = 'Label')] [string] $FileSystemLabel,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject[]] $InputObject,
        [Parameter(Mandatory)] [AllowEmptyString()] [string] $NewFileSystemLabel,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process { $null = Edit-Disk $PSCmdlet -EvenClustered { @{ Label = $NewFileSystemLabel } } }
}
