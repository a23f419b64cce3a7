# Changes the one partition of a disk, and mounts virtual hard disks with the cmdlets of the module Storage.

function Get-OnlyPartition([psobject] $Disk) {
    if (-not $Disk.NumberOfPartitions) { throw (New-DiskRefusal $Disk 'has no partition') }
    Get-Partition $Disk.Number -ComputerName $Disk.PSComputerName
}

# Runs $AtPartition for the partition of each disk that the cmdlet names.
function Invoke-OnPartition([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $AtPartition) {
    Invoke-OnComputer $Cmdlet {
        param([object] $node)
        foreach ($disk in Select-Disk $Cmdlet $node) {
            & $AtPartition (Select-Matching $Cmdlet (Get-OnlyPartition $disk) @{ PartitionNumber = 'PartitionNumber' })
        }
    }
}

function Set-Partition {
    # .SYNOPSIS
    # Changes the drive letter of a partition.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Number')]
    param([Parameter(Mandatory, ParameterSetName = 'Number', Position = 0)] [Alias('DiskNumber')] [uint32] $Number,
        [Parameter(Position = 1)] [uint32] $PartitionNumber,
        [Parameter(Mandatory, ParameterSetName = 'Letter')] [char] $DriveLetter,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject[]] $InputObject,
        [Parameter(Mandatory)] [ValidatePattern('^[d-z]$')] [string] $NewDriveLetter,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $null = Edit-Disk $PSCmdlet -EvenClustered {
            param([psobject] $disk)
            $null = Select-Matching $PSCmdlet (Get-OnlyPartition $disk) @{ PartitionNumber = 'PartitionNumber' }
            if ($NewDriveLetter -in (Get-Volume -ComputerName $disk.PSComputerName).DriveLetter) {
                throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The drive letter $NewDriveLetter is in use.")
            }
            @{ DriveLetter = $NewDriveLetter.ToUpperInvariant() }
        }
    }
}

function Get-PartitionSupportedSize {
    # .SYNOPSIS
    # Returns a partition's size as both its minimum and its maximum. A partition always fills its disk, also after the
    # disk has grown.
    [CmdletBinding()]
    param([Alias('DiskNumber')] [uint32[]] $Number, [uint32] $PartitionNumber, [char[]] $DriveLetter,
        [Parameter(ValueFromPipeline)] [psobject[]] $InputObject, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPartition $PSCmdlet {
            param([object] $partition)
            [pscustomobject] @{ SizeMin = $partition.Size; SizeMax = $partition.Size }
        }
    }
}

function Resize-Partition {
    # .SYNOPSIS
    # Accepts only the current size of a partition, because a partition always fills its disk.
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('DiskNumber')] [uint32[]] $Number, [uint32] $PartitionNumber, [Parameter(Mandatory)] [uint64] $Size,
        [char[]] $DriveLetter, [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPartition $PSCmdlet {
            param([object] $partition)
            if ($Size -ne $partition.Size) {
                $reason = "A partition has to fill its disk: give $($partition.Size)."
                throw (New-Lack feature 'a smaller partition' $reason)
            }
        }
    }
}

foreach ($verb in 'Get', 'Mount', 'Dismount') {
    Add-Command "$verb-DiskImage" {
        # .SYNOPSIS
        # Gets, mounts or dismounts a virtual hard disk. ISO images are not simulated.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [Alias('FullName')] [string[]] $ImagePath,
            [ValidateSet('ReadOnly', 'ReadWrite')] [string] $Access, [string] $StorageType, [switch] $NoDriveLetter,
            [switch] $PassThru, [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $verb = $MyInvocation.MyCommand.Verb
            foreach ($file in $ImagePath) {
                Invoke-OnComputer $PSCmdlet {
                    param([object] $node)
                    if ($file -notmatch '\.vhdx?\z') {
                        throw (New-Lack feature 'ISO images' 'Only a virtual hard disk can be used as a disk image.')
                    }
                    $disk = Get-VirtualDiskObject $node $file
                    if ($verb -ne 'Get') {
                        if (-not (Confirm-Change $PSCmdlet $file)) { return }
                        if ($verb -eq 'Mount') { Mount-VirtualDisk $node $disk ($Access -eq 'ReadOnly') $NoDriveLetter }
                        else { Set-VirtualDiskSetting $node $disk.Path @{ MountedOn = $null } }
                        $disk = Get-VirtualDiskObject $node $file
                    }
                    [pscustomobject] @{
                        Attached = $null -ne $disk.Number; BlockSize = $disk.BlockSize; FileSize = $disk.FileSize
                        ImagePath = $disk.Path; LogicalSectorSize = $disk.LogicalSectorSize; Number = $disk.Number
                        Size = $disk.Size; StorageType = [int] $disk.VhdFormat
                    }
                }
            }
        }
    }
}
