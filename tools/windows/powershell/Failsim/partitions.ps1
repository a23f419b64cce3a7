# Changes the one partition of a disk, and mounts virtual hard disks with the cmdlets of the module Storage.

function Get-OnlyPartition([psobject] $Disk) {
    if (-not $Disk.NumberOfPartitions) { throw (New-DiskRefusal $Disk 'has no partition') }
    Get-Partition $Disk.Number -ComputerName $Disk.PSComputerName
}

# Runs $AtPartition for the partition of each disk that the cmdlet names.
function Invoke-OnPartition([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $AtPartition) {
    Invoke-OnComputer $Cmdlet {
        foreach ($disk in Select-Disk $Cmdlet $args[0]) { & $AtPartition (Select-Matching $Cmdlet (Get-OnlyPartition $disk) @{ PartitionNumber = 'PartitionNumber' }) }
    }
}

function Set-Partition {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Number')]
    param([Parameter(Mandatory, ParameterSetName = 'Number', Position = 0)] [Alias('DiskNumber')] [uint32] $Number, [Parameter(Position = 1)] [uint32] $PartitionNumber,
        [Parameter(Mandatory, ParameterSetName = 'Letter')] [char] $DriveLetter, [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject[]] $InputObject,
        [Parameter(Mandatory)] [ValidatePattern('^[d-z]$')] [string] $NewDriveLetter, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $null = Edit-Disk $PSCmdlet -EvenClustered {
            $null = Select-Matching $PSCmdlet (Get-OnlyPartition $args[0]) @{ PartitionNumber = 'PartitionNumber' }
            if ($NewDriveLetter -in (Get-Volume -ComputerName $args[0].PSComputerName).DriveLetter) {
                throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The drive letter $NewDriveLetter is in use.")
            }
            @{ DriveLetter = $NewDriveLetter.ToUpperInvariant() }
        }
    }
}

# A partition always fills its disk, also after the disk has grown.
function Get-PartitionSupportedSize {
    [CmdletBinding()]
    param([Alias('DiskNumber')] [uint32[]] $Number, [uint32] $PartitionNumber, [char[]] $DriveLetter, [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnPartition $PSCmdlet { [pscustomobject] @{ SizeMin = $args[0].Size; SizeMax = $args[0].Size } } }
}

function Resize-Partition {
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('DiskNumber')] [uint32[]] $Number, [uint32] $PartitionNumber, [Parameter(Mandatory)] [uint64] $Size, [char[]] $DriveLetter,
        [Parameter(ValueFromPipeline)] [psobject[]] $InputObject, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPartition $PSCmdlet { if ($Size -ne $args[0].Size) { throw (New-Lack feature 'a smaller partition' "A partition has to fill its disk: give $($args[0].Size).") } }
    }
}

foreach ($verb in 'Get', 'Mount', 'Dismount') {
    Add-Command "$verb-DiskImage" {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [Alias('FullName')] [string[]] $ImagePath, [ValidateSet('ReadOnly', 'ReadWrite')] [string] $Access,
            [string] $StorageType, [switch] $NoDriveLetter, [switch] $PassThru, [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $verb = $MyInvocation.MyCommand.Verb
            foreach ($file in $ImagePath) {
                Invoke-OnComputer $PSCmdlet {
                    param([object] $node)
                    if ($file -notmatch '\.vhdx?\z') { throw (New-Lack feature 'ISO images' 'Only a virtual hard disk can be used as a disk image.') }
                    $disk = Get-VirtualDiskObject $node $file
                    if ($verb -ne 'Get') {
                        if (-not (Confirm-Change $PSCmdlet $file)) { return }
                        if ($verb -eq 'Mount') { Mount-VirtualDisk $node $disk ($Access -eq 'ReadOnly') $NoDriveLetter }
                        else { Set-VirtualDiskSetting $node $disk.Path @{ MountedOn = $null } }
                        $disk = Get-VirtualDiskObject $node $file
                    }
                    [pscustomobject] @{
                        Attached = $null -ne $disk.Number; BlockSize = $disk.BlockSize; FileSize = $disk.FileSize; ImagePath = $disk.Path
                        LogicalSectorSize = $disk.LogicalSectorSize; Number = $disk.Number; Size = $disk.Size; StorageType = [int] $disk.VhdFormat
                    }
                }
            }
        }
    }
}
