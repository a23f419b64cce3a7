# The life of a cluster disk: an available disk becomes a Physical Disk resource, which may become a shared volume.

$AvailableStorage = 'Available Storage'

# Takes the name of the volume as a resource, or that of its folder.
function Find-Volume([hashtable] $Connection, [string] $Name) {
    $Name = Resolve-Alias $Connection ClusterSharedVolume $Name
    $found = @(Get-ClusterObject $Connection ClusterSharedVolume).Where({ $Name -in $_.Name, (Get-Row $_).name })
    $found ? $found[0] : $(throw (New-MissingRefusal ClusterSharedVolume $Name))
}

# $Source is the name of the available disk or the volume in /v1/properties.
function Add-DiskResource([hashtable] $Connection, [string] $Name, [long] $Bytes, [string] $Source,
    [scriptblock] $GiveUpSource) {
    Invoke-Task $Connection POST resources @{ name = $Name; group = $AvailableStorage; type = 'Physical Disk' }
    $disk = Find-ClusterObject $Connection ClusterResource $Name
    Invoke-OrUndo {
        Set-Configuration $Connection "resource/$Name" @{
            DiskSize   = [long] ($Bytes / 1MB)
            DiskLayout = Get-PropertyValue $Connection $Source DiskLayout
        }
        & $GiveUpSource
    } { Remove-ClusterObject $disk resources }
    Invoke-Verb $disk resources online
    $disk
}

function Assert-AvailableStorage([object] $Disk) {
    if ($Disk.ResourceType -eq 'Physical Disk' -and $Disk.OwnerGroup -eq $AvailableStorage) { return }
    $message = "'$Disk' is not a disk in $AvailableStorage."
    throw (New-Refusal ERROR_RESOURCE_NOT_IN_AVAILABLE_STORAGE InvalidOperation $message)
}

# A disk that leaves the cluster is available again.
function Remove-Resource([object] $Resource) {
    if ((Get-Row $Resource).is_chosen_witness) {
        throw (New-Refusal ERROR_CORE_RESOURCE InvalidOperation "'$Resource' is the witness. Choose another one first.")
    }
    $isDisk = $Resource.ResourceType -eq 'Physical Disk' -and -not $Resource.IsCoreResource
    $size, $layout = ($isDisk ? (Get-Setting $Resource DiskSize) : 0), (Get-Setting $Resource DiskLayout)
    if ($isDisk -and $Resource.OwnerGroup -eq $AvailableStorage) { Invoke-Verb $Resource resources offline }
    Remove-ClusterObject $Resource resources
    $connection = (Get-Origin $Resource).Connection
    if ($size -and -not (Get-RowTable $connection ClusterDiskInfo)[$Resource.Name]) {
        New-Configuration $connection "available_disk/$Resource" @{ Size = $size; DiskLayout = $layout }
    }
}

function Test-Initialized([object] $Disk) {
    'PartitionStyle=RAW' -notin (Get-Setting $Disk DiskLayout 'available_disk/{0}')
}

function Get-ClusterAvailableDisk {
    # .SYNOPSIS
    # Gets the initialised disks that Add-ClusterDisk can add. Every such disk is suitable for the cluster, so -All
    # changes nothing.
    [CmdletBinding()]
    param([psobject] $Disk, [switch] $All, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterDiskInfo -Unnamed All {
            param([object] $candidate)
            if ((-not $Disk -or $Disk.Number -eq $candidate.Number) -and (Test-Initialized $candidate)) { $candidate }
        }
    }
}

function Add-ClusterDisk {
    # .SYNOPSIS
    # Turns available disks into Physical Disk resources in Available Storage, and brings them online.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [psobject[]] $InputObject, [string] $Cluster)
    process {
        foreach ($given in $InputObject) {
            Invoke-Step $PSCmdlet {
                $connection = Get-ClusterConnection $given $Cluster
                $disk = @(Get-ClusterObject $connection ClusterDiskInfo).Where({
                        $given -is $_.GetType() ? $_ -eq $given : $_.Id -eq $given.PSObject.Properties['Guid']?.Value
                    })
                if (-not $disk -or -not (Test-Initialized $disk[0])) {
                    $message = 'The object is not an initialised disk that is available to the cluster.'
                    throw (New-Refusal PSArgument InvalidArgument $message)
                }
                $source = "available_disk/$($disk[0])"
                Add-DiskResource $connection $disk[0].Name $disk[0].Size $source {
                    Invoke-Task $connection DELETE configuration, $source
                }
            } $given
        }
    }
}

function Add-ClusterSharedVolume {
    # .SYNOPSIS
    # Turns a disk in Available Storage into a Cluster Shared Volume (CSV).
    [CmdletBinding()]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterResource {
            param([object] $disk)
            Assert-AvailableStorage $disk
            $connection, $size = (Get-Origin $disk).Connection, (Get-Setting $disk DiskSize)
            Invoke-Task $connection POST volumes @{ name = $disk.Name }
            Invoke-OrUndo {
                Set-Configuration $connection "volume/$disk" @{
                    Size       = $size
                    DiskLayout = Get-Setting $disk DiskLayout
                }
                Invoke-Verb $disk resources offline
                Remove-ClusterObject $disk resources
            } { Invoke-Task $connection DELETE volumes, $disk.Name }
            Find-Volume $connection $disk.Name
        }
    }
}

function Remove-ClusterSharedVolume {
    # .SYNOPSIS
    # Turns a Cluster Shared Volume (CSV) back into a disk in Available Storage. The cluster's first CSV cannot be
    # removed.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnCluster $PSCmdlet ClusterSharedVolume {
            param([object] $volume)
            $connection, $row = (Get-Origin $volume).Connection, (Get-Row $volume)
            if ($row.name -eq (Get-RowTable $connection ClusterSharedVolume)[0].name) {
                $message = "'$volume' is the first volume, which a failsim cluster always has."
                throw (New-Lack feature 'removing the first volume' $message)
            }
            if (-not (Confirm-Change $PSCmdlet $volume)) { return }
            Add-DiskResource $connection $volume.Name $row.capacity_bytes "volume/$($row.name)" {
                Remove-ClusterObject $volume volumes
            }
        }
    }
}

# Runs $Each with the disk or the volume that the cmdlet names, and with its name in /v1/properties.
function Invoke-OnDisk([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Each) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    Invoke-Step $Cmdlet {
        $connection = Get-ClusterConnection $bound['InputObject'] $bound['Cluster']
        $name = "$($bound['Name'] ?? $bound['InputObject'])"
        $isResource = (Get-RowTable $connection ClusterResource)[$name] -and
            (Get-Origin $bound['InputObject'])?['Kind'] -ne 'ClusterSharedVolume'
        $disk = $isResource ? (Find-ClusterObject $connection ClusterResource $name) : (Find-Volume $connection $name)
        & $Each $disk ($isResource ? 'resource/{0}' : 'volume/{0}')
    } $bound['Name']
}

function Suspend-ClusterResource {
    # .SYNOPSIS
    # Puts a disk or a Cluster Shared Volume (CSV) into maintenance mode, or redirects access to a CSV. A disk has only
    # one volume, so -VolumeName is ignored.
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Name, [string] $VolumeName, [Alias('FileSystemRedirectedAccess')] [switch] $RedirectedAccess,
        [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Invoke-OnDisk $PSCmdlet {
            param([object] $disk, [string] $owner)
            if (-not (Confirm-Change $PSCmdlet $disk -Ask:($owner -like 'volume/*' -and -not $RedirectedAccess))) {
                return
            }
            Set-Setting $disk ($RedirectedAccess ? 'RedirectedAccess' : 'MaintenanceMode') 1 $owner
            $disk
        }
    }
}

function Resume-ClusterResource {
    # .SYNOPSIS
    # Ends the maintenance mode of a disk or a Cluster Shared Volume (CSV), and the redirected access of a CSV.
    [CmdletBinding()]
    param([string] $Name, [string] $VolumeName, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [string] $Cluster)
    process {
        Invoke-OnDisk $PSCmdlet {
            param([object] $disk, [string] $owner)
            Set-Setting $disk MaintenanceMode 0 $owner
            if ($owner -like 'volume/*') { Set-Setting $disk RedirectedAccess 0 $owner }
            $disk
        }
    }
}
