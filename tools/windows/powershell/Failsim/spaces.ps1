# The pool, the virtual disks and the physical disks of Storage Spaces Direct.

# Returns the node that a scale unit, a storage node or a pooled disk belongs to.
function Get-StorageOwner([psobject] $Object) {
    if ($Object) {
        $Object.PSObject.TypeNames[0] -eq 'Failsim.MSFT_StorageScaleUnit' ? $Object.FriendlyName :
            $Object.PSObject.Properties['PhysicalLocation']?.Value
    }
}

function Test-LocalStorage([psobject] $Object) {
    $Object -and $Object.PSObject.Properties['FriendlyName']?.Value -match '^(Windows Storage on |Primordial$)'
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
            $isLocal = Test-LocalStorage $InputObject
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

function Get-StorageJob {
    # .SYNOPSIS
    # Gets the repair jobs of Storage Spaces Direct. A job disappears when it is complete.
    [CmdletBinding()]
    param([string[]] $Name, [string[]] $FriendlyName, [string[]] $UniqueId, [string[]] $JobState,
        [Parameter(ValueFromPipeline)] [Alias('StorageSubSystem', 'StoragePool', 'VirtualDisk')]
        [psobject] $InputObject, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        if (Test-LocalStorage $InputObject) { return }
        $isOfDisk = $InputObject -and $InputObject.PSObject.TypeNames[0] -eq 'Failsim.MSFT_VirtualDisk'
        Invoke-OnComputer $PSCmdlet {
            param([object] $computer)
            $jobs = @(Get-ShownInstance $computer $StorageSpace MSFT_StorageJob).Where({
                    -not $isOfDisk -or $_.Name -eq "$($InputObject.FriendlyName)-Repair"
                })
            Select-Matching $PSCmdlet $jobs @{
                Name = 'Name'; FriendlyName = 'Name'; UniqueId = 'UniqueId'; JobState = 'JobState'
            }
        }
    }
}

function Assert-SafeMaintenance([hashtable] $Connection, [string] $Name) {
    $causes = @(foreach ($node in Get-ClusterObject $Connection ClusterNode) {
            $isAway = $node.State -notin 'Up', 'Paused' -or (Get-Setting $node StorageMaintenanceMode) -or
                $node.DrainStatus -ne 'NotInitiated'
            if ($isAway -and $node.Name -ne $Name) { "the disks of $node are unavailable" }
        })
    if (Invoke-Api $Connection GET repairs) { $causes += 'their repair is not complete' }
    if (-not $causes) { return }
    $reason = "Currently unsafe to perform the operation. The virtual disks are degraded, because $($causes[0])."
    throw (New-Refusal ERROR_INVALID_STATE InvalidOperation $reason)
}

foreach ($command in 'Enable-StorageMaintenanceMode', 'Disable-StorageMaintenanceMode') {
    Add-Command $command {
        # .SYNOPSIS
        # Starts or ends storage maintenance for the disks of a node. The volumes are repaired afterwards.
        [CmdletBinding()]
        param([Parameter(Mandatory, ValueFromPipeline)] [PSTypeName('Failsim.MSFT_StorageScaleUnit')]
            [psobject] $InputObject, [bool] $ValidateVirtualDisksHealthy = $true,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $isOn = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                $connection = Get-ConnectionOf $node
                if ($isOn -and $ValidateVirtualDisksHealthy) {
                    Assert-SafeMaintenance $connection $InputObject.FriendlyName
                }
                Set-PropertyValue $connection "node/$($InputObject.FriendlyName)" StorageMaintenanceMode $isOn
            }
        }
    }
}

# Returns the value of the property Resiliency, and how many bytes of the pool each byte of data takes. A mirror
# has at most one copy on each node.
function Select-Resiliency([string] $Setting, [Nullable[uint16]] $Redundancy, [int] $Nodes) {
    if ($Setting -eq 'Simple') { return 'Simple', 1 }
    if ($Setting -eq 'Parity') {
        return ($Redundancy ?? $Nodes - 2) -ge 2 ? ('DualParity', 2) : ('SingleParity', 1.5)
    }
    $widest = [math]::Min(3, $Nodes)
    if ($null -eq $Redundancy -or $Redundancy -ge $widest) { return 'Automatic', $widest }
    ('Simple', 'TwoWayMirror', 'ThreeWayMirror')[$Redundancy], ($Redundancy + 1)
}

function New-Volume {
    # .SYNOPSIS
    # Creates a Cluster Shared Volume (CSV) in the pool of Storage Spaces Direct. By default, it is mirrored.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Mandatory)] [string] $FriendlyName,
        [Parameter(Mandatory, ParameterSetName = 'Size')] [ValidateRange(1MB, [long]::MaxValue)] [long] $Size,
        [Parameter(Mandatory, ParameterSetName = 'Maximum')] [switch] $UseMaximumSize,
        [ValidateSet('CSVFS_ReFS', 'CSVFS_NTFS')] [string] $FileSystem = 'CSVFS_ReFS',
        [string] $StoragePoolFriendlyName = '*', [Parameter(ValueFromPipeline)] [psobject] $StoragePool,
        [uint32] $AllocationUnitSize = 4KB, [ValidateSet('Simple', 'Mirror', 'Parity')] [string] $ResiliencySettingName,
        [Nullable[uint16]] $PhysicalDiskRedundancy, [ValidateRange(1, 3)] [uint16] $NumberOfDataCopies,
        [string] $ProvisioningType, [string] $MediaType, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Write-Unsimulated $PSCmdlet ProvisioningType, MediaType
        $redundancy = $PhysicalDiskRedundancy ?? ($NumberOfDataCopies ? $NumberOfDataCopies - 1 : $null)
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $connection = (Get-Origin $node).Connection
            $pool = Get-StoragePool -IsPrimordial $false -ComputerName $node |
                Where-Object FriendlyName -Like $StoragePoolFriendlyName
            if (-not $pool) {
                $reason = 'There is no such pool. Run Enable-ClusterS2D first.'
                throw (New-Refusal CmdletizationQuery_NotFound_FriendlyName ObjectNotFound $reason)
            }
            $nodes = @(Get-ClusterObject $connection ClusterNode).Count
            $resiliency, $footprint = Select-Resiliency $ResiliencySettingName $redundancy $nodes
            if ($resiliency -eq 'Automatic') { Write-Unsimulated $PSCmdlet PhysicalDiskRedundancy, NumberOfDataCopies }
            $free = ([long] $pool.Size - $pool.AllocatedSize) / $footprint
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
                if ($resiliency -ne 'Automatic') {
                    Set-PropertyValue $connection "volume/$FriendlyName" Resiliency $resiliency
                }
            } {
                Invoke-Task $connection DELETE volumes, $FriendlyName
            }
            Get-Volume -FileSystemLabel $FriendlyName -ComputerName $node
        }
    }
}
