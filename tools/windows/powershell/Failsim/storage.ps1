# The disks and volumes of a node.

$StorageSpace = 'root/microsoft/windows/storage'

function Select-Volume([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node, [string] $FilePath,
    [psobject] $Partition) {
    $volumes = @(Get-ShownInstance $Node $StorageSpace MSFT_Volume).Where({
            -not $Partition -or $_.Path -in $Partition.AccessPaths
        })
    if ($FilePath) {
        $folder = $FilePath.Replace('/', '\').TrimEnd('\') + '\'
        $mounted = @(Invoke-Wql $Node root/cimv2 'SELECT * FROM Win32_Volume').Where({
                $folder.StartsWith($_.Name, 'OrdinalIgnoreCase')
            })
        if (-not $mounted) { throw (New-Refusal PathNotFound ObjectNotFound "No volume contains '$FilePath'.") }
        $volumes = $volumes.Where({ $_.Path -eq $mounted[-1].DeviceID })
    }
    Select-Matching $Cmdlet $volumes @{
        DriveLetter = 'DriveLetter'; FileSystemLabel = 'FileSystemLabel'; Path = 'Path'; UniqueId = 'UniqueId'
    }
}

function Get-Volume {
    # .SYNOPSIS
    # Gets the volumes of a node, including the drive C: and the Cluster Shared Volumes.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0)] [char[]] $DriveLetter, [Alias('FriendlyName')] [string[]] $FileSystemLabel,
        [string[]] $Path, [string[]] $UniqueId, [string] $FilePath,
        [Parameter(ValueFromPipeline)] [psobject] $Partition, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            Select-Volume $PSCmdlet $node $FilePath $Partition
        }
    }
}

function Get-Disk {
    # .SYNOPSIS
    # Gets the simulated disks of a node.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0, ValueFromPipelineByPropertyName)] [Alias('DeviceId', 'DiskNumber')]
        [uint32[]] $Number,
        [string[]] $FriendlyName, [Alias('Id')] [string[]] $UniqueId, [string[]] $SerialNumber, [string[]] $Path,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $disks = Get-ShownInstance $node $StorageSpace MSFT_Disk |
                Add-Member AliasProperty DiskNumber Number -PassThru
            Select-Matching $PSCmdlet @($disks) @{
                Number = 'Number'; FriendlyName = 'FriendlyName'; UniqueId = 'UniqueId'; SerialNumber = 'SerialNumber'
                Path = 'Path'
            }
        }
    }
}

function Get-Partition {
    # .SYNOPSIS
    # Gets the partitions of a node's disks.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Position = 0, ValueFromPipelineByPropertyName)] [Alias('Number')] [uint32[]] $DiskNumber,
        [uint32[]] $PartitionNumber, [char[]] $DriveLetter, [psobject] $Disk, [psobject] $Volume,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $partitions = @(Get-ShownInstance $node $StorageSpace MSFT_Partition).Where({
                    (-not $Disk -or $_.DiskNumber -eq $Disk.Number) -and
                        (-not $Volume -or $Volume.Path -in $_.AccessPaths)
                })
            Select-Matching $PSCmdlet $partitions @{
                DiskNumber = 'DiskNumber'; PartitionNumber = 'PartitionNumber'; DriveLetter = 'DriveLetter'
            }
        }
    }
}
