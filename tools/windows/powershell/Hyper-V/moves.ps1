# Moving VMs and their files.

# Returns the path that each disk is to have, by the place of its drive.
function Get-DiskMove([object] $Machine, [Collections.IDictionary] $Bound) {
    $moves, $drives = [ordered] @{}, @(Get-Part $Machine HardDiskDrive)
    foreach ($drive in $drives) {
        $path = Get-BasePath $drive
        $moves[(Get-BootKey $drive)] = $Bound['DestinationStoragePath'] ?
            (Join-FileName "$($Bound.DestinationStoragePath)\Virtual Hard Disks" $path) : $path
    }
    foreach ($pair in $Bound['Vhds']) {
        $found = $drives.Where({ (ConvertTo-WindowsPath $pair['SourceFilePath']) -in $_.Path, (Get-BasePath $_) })
        if (-not $found -or -not $pair['DestinationFilePath']) {
            $message = "Each entry of -Vhds needs a SourceFilePath that '$Machine' uses, and a DestinationFilePath."
            throw (New-Refusal InvalidParameter InvalidArgument $message)
        }
        $moves[(Get-BootKey $found[0])] = ConvertTo-WindowsPath $pair.DestinationFilePath
    }
    $moves
}

# A move to another shared volume is a storage migration, which takes time. Only the files that are named move.
function Move-Storage([object] $Machine, [Collections.IDictionary] $Bound) {
    $moves, $whole = (Get-DiskMove $Machine $Bound), (ConvertTo-WindowsPath $Bound['DestinationStoragePath'])
    $folder = $whole ? $whole : (ConvertTo-WindowsPath $Bound['VirtualMachinePath'])
    # These folders follow the configuration unless they are set, so a move of only the configuration sets them.
    $others = @{
        SnapshotFileLocation = $Bound['SnapshotFilePath']; SmartPagingFilePath = $Bound['SmartPagingFilePath']
    }
    foreach ($name in @($others.Keys)) {
        if ($whole) { $others[$name] = '' } elseif ($folder) { $others[$name] ??= $Machine.$name }
    }
    if ($folder -match "^$([regex]::Escape($Constants.VolumesRoot))\\([^\\]+)\\?(.*)") {
        $volume, $below = $Matches[1, 2]
        if ($volume -ne (Get-Row $Machine).volume) {
            Invoke-Verb $Machine vms move-storage @{ to = $volume; keep_disks = -not $whole }
        }
        if ($whole -and -not $below) {  # If only a volume is given, the files keep their folders.
            $moves, $folder = @{}, ($Machine.Path -like "$($Constants.VolumesRoot)\$volume\*" ? '' : $folder)
        }
    }
    elseif ($folder -and $Machine.IsClustered -and -not $Bound['AllowUnverifiedPaths'] -and
        $Machine.Path -like "$($Constants.VolumesRoot)\*") {
        $message = "'$folder' is not below $($Constants.VolumesRoot), and the VM is clustered. " +
            'Add -AllowUnverifiedPaths to move it there.'
        throw (New-Refusal InvalidParameter InvalidArgument $message)
    }
    foreach ($drive in Get-Part $Machine HardDiskDrive) {
        $from, $to = (Get-BasePath $drive), $moves[(Get-BootKey $drive)]
        if ($to -and $from -ne $to) {
            Invoke-AsHyperV { Invoke-Task (Get-Origin $Machine).Connection POST disks, $from, set @{ to = $to } }
        }
    }
    Invoke-Hardware $Machine set (@{ folder = $folder } + (Get-PassiveField $Machine VirtualMachine $others))
}

function Move-VMStorage {
    # .SYNOPSIS
    # Moves the disks and the other files of a VM. A move to another Cluster Shared Volume is a storage migration, which
    # takes time.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')]
        [string[]] $Name,
        [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
        [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
        [Microsoft.HyperV.PowerShell.VirtualMachine[]] $VM,
        [Parameter(Position = 1)] [string] $DestinationStoragePath, [switch] $AsJob, [pscredential[]] $Credential,
        [string] $VirtualMachinePath,
        [Alias('CheckpointFileLocation', 'SnapshotFileLocation')] [string] $SnapshotFilePath,
        [string] $SmartPagingFilePath, [hashtable[]] $Vhds, [switch] $AllowUnverifiedPaths)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnHyperV $PSCmdlet VirtualMachine -From $VM {
            param([object] $machine)
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            Move-Storage $machine $PSCmdlet.MyInvocation.BoundParameters
        }
    }
}

# A running VM migrates live, and any other moves with its saved state.
function Get-MoveRequest([object] $Machine, [psobject] $Destination) {
    @{ to = (Find-Computer $Destination -EvenDown).Name; type = $Machine.State -eq 'Running' ? 'live' : 'quick' }
}

function Move-VM {
    # .SYNOPSIS
    # Moves a VM to another node of the cluster, by live migration if it is running, and otherwise by quick migration.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Parameter(Mandatory)] [Alias('DestinationCimSession')] [psobject] $DestinationHost,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $IncludeStorage, [string] $DestinationStoragePath,
        [pscredential] $DestinationCredential, [switch] $Passthru, [switch] $AsJob, [pscredential[]] $Credential,
        [string] $VirtualMachinePath,
        [Alias('CheckpointFileLocation', 'SnapshotFileLocation')] [string] $SnapshotFilePath,
        [string] $SmartPagingFilePath, [hashtable[]] $Vhds, [switch] $AllowUnverifiedPaths)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            Invoke-Verb $machine vms migrate (Get-MoveRequest $machine $DestinationHost)
            if ($PSCmdlet.MyInvocation.BoundParameters.Keys -match 'Path$|^Vhds$') {
                Move-Storage $machine $PSCmdlet.MyInvocation.BoundParameters
            }
            if ($Passthru) { $machine }
        }
    }
}
