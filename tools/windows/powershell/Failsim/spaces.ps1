# The pool, the virtual disks and the physical disks of Storage Spaces Direct.

# Returns the node that a scale unit, a storage node or a pooled disk belongs to.
function Get-StorageOwner([psobject] $Object) {
    if ($Object) {
        $Object.PSObject.TypeNames[0] -eq 'Failsim.MSFT_StorageScaleUnit' ? $Object.FriendlyName :
            $Object.PSObject.Properties['PhysicalLocation']?.Value
    }
}

# There is one clustered pool, so a piped object only narrows the result to its node, and to what is in the pool.
$SpacesClasses = @{
    'Get-StorageSubSystem' = 'StorageSubSystem'; 'Get-StoragePool' = 'StoragePool'; 'Get-VirtualDisk' = 'VirtualDisk'
    'Get-PhysicalDisk' = 'PhysicalDisk'; 'Get-StorageFaultDomain' = 'StorageScaleUnit'
    'Get-StorageScaleUnit' = 'StorageScaleUnit'; 'Get-StorageNode' = 'StorageScaleUnit'
}
foreach ($command in $SpacesClasses.Keys) {
    Add-Command $command {
        # .SYNOPSIS
        # Gets the storage objects of this kind. Those of Storage Spaces Direct exist only after Enable-ClusterS2D.
        [CmdletBinding(PositionalBinding = $false)]
        param([Parameter(Position = 0)] [string[]] $FriendlyName, [string[]] $UniqueId, [string[]] $HealthStatus,
            [bool] $CanPool, [Nullable[bool]] $IsPrimordial,
            [ValidateSet('StorageScaleUnit', 'PhysicalDisk')] [string] $Type, [switch] $PhysicallyConnected,
            [string[]] $Model,
            [Parameter(ValueFromPipeline)] [Alias('StorageSubSystem', 'StoragePool', 'StorageNode')]
            [psobject] $InputObject, [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $class = $Type ? $Type : $SpacesClasses[$MyInvocation.MyCommand.Name]
            $owner = Get-StorageOwner $InputObject
            $isLocal = $InputObject -and
                $InputObject.PSObject.Properties['FriendlyName']?.Value -match '^(Windows Storage on |Primordial$)'
            Invoke-OnComputer $PSCmdlet {
                param([object] $computer)
                $found = foreach ($one in Get-ShownInstance $computer $StorageSpace "MSFT_$class") {
                    $node = Get-StorageOwner $one
                    $isClustered = $class -eq 'StoragePool' ? $one.IsClustered : $class -ne 'PhysicalDisk' -or $node
                    if (($InputObject -and $isLocal -eq $isClustered) -or ($owner -and $node -and $node -ne $owner)) {
                        continue
                    }
                    if ($class -eq 'StorageScaleUnit') { $one | Add-Member Name "$node.$($Constants.Domain)" -PassThru }
                    else { $one }
                }
                $filters = @{ FriendlyName = 'FriendlyName'; UniqueId = 'UniqueId'; HealthStatus = 'HealthStatus' }
                if ($class -eq 'PhysicalDisk') { $filters.CanPool = 'CanPool' }
                if ($class -eq 'StorageSubSystem') { $filters.Model = 'Model' }
                else { Write-Unsimulated $PSCmdlet Model }
                $candidates = @($found).Where({
                        $null -eq $IsPrimordial -or $_.PSObject.Properties['IsPrimordial']?.Value -eq $IsPrimordial
                    })
                Select-Matching $PSCmdlet $candidates $filters
            }
        }
    }
}

foreach ($command in 'Enable-StorageMaintenanceMode', 'Disable-StorageMaintenanceMode') {
    Add-Command $command {
        # .SYNOPSIS
        # Starts or ends storage maintenance for the disks of a node. The pool is degraded during maintenance.
        [CmdletBinding()]
        param([Parameter(Mandatory, ValueFromPipeline)] [PSTypeName('Failsim.MSFT_StorageScaleUnit')]
            [psobject] $InputObject, [bool] $ValidateVirtualDisksHealthy = $true,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $isOn = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                $others = @(Get-StorageScaleUnit -ComputerName $node).Where({
                        $_.FriendlyName -ne $InputObject.FriendlyName -and $_.HealthStatus -ne 'Healthy'
                    })
                if ($isOn -and $ValidateVirtualDisksHealthy -and $others) {
                    $reason = 'The virtual disks are degraded, ' +
                        "because the disks of $($others[0].FriendlyName) are unavailable."
                    throw (New-Refusal ERROR_INVALID_STATE InvalidOperation $reason)
                }
                $connection = (Get-Origin $node).Connection
                Set-PropertyValue $connection "node/$($InputObject.FriendlyName)" StorageMaintenanceMode $isOn
            }
        }
    }
}

function New-Volume {
    # .SYNOPSIS
    # Creates a mirrored Cluster Shared Volume (CSV) in the pool of Storage Spaces Direct.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Mandatory)] [string] $FriendlyName,
        [Parameter(Mandatory, ParameterSetName = 'Size')] [ValidateRange(1MB, [long]::MaxValue)] [long] $Size,
        [Parameter(Mandatory, ParameterSetName = 'Maximum')] [switch] $UseMaximumSize,
        [ValidateSet('CSVFS_ReFS', 'CSVFS_NTFS')] [string] $FileSystem = 'CSVFS_ReFS',
        [string] $StoragePoolFriendlyName = '*', [Parameter(ValueFromPipeline)] [psobject] $StoragePool,
        [uint32] $AllocationUnitSize = 4KB, [ValidateSet('Mirror')] [string] $ResiliencySettingName,
        [uint16] $PhysicalDiskRedundancy, [string] $ProvisioningType, [string] $MediaType,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Write-Unsimulated $PSCmdlet PhysicalDiskRedundancy, ProvisioningType, MediaType
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $connection = (Get-Origin $node).Connection
            $pool = Get-StoragePool -IsPrimordial $false -ComputerName $node |
                Where-Object FriendlyName -Like $StoragePoolFriendlyName
            if (-not $pool) {
                $reason = 'There is no such pool. Run Enable-ClusterS2D first.'
                throw (New-Refusal CmdletizationQuery_NotFound_FriendlyName ObjectNotFound $reason)
            }
            $free = ([long] $pool.Size - $pool.AllocatedSize) /
                @(Get-VirtualDisk -ComputerName $node)[0].NumberOfDataCopies
            if ($free -lt [math]::Max($Size, 1MB)) {
                throw (New-Refusal ERROR_DISK_FULL LimitsExceeded 'The pool has insufficient free space.')
            }
            $layout = "FileSystem=$($FileSystem -like '*ReFS' ? 'ReFS' : 'NTFS')",
                "AllocationUnitSize=$AllocationUnitSize"
            Invoke-Task $connection POST volumes @{ name = $FriendlyName }
            Invoke-OrUndo {
                Set-Configuration $connection "volume/$FriendlyName" @{
                    Size = [math]::Floor(($Size ? $Size : $free) / 1MB); DiskLayout = $layout
                }
            } {
                Invoke-Task $connection DELETE volumes, $FriendlyName
            }
            Get-Volume -FileSystemLabel $FriendlyName -ComputerName $node
        }
    }
}
