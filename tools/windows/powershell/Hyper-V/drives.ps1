# The hard disk drives and DVD drives of a VM.

$PlaceFields = @{ ControllerType = 'controller'; ControllerNumber = 'number'; ControllerLocation = 'location' }

function Get-Place([object] $Drive) {
    @{
        controller = "$($Drive.ControllerType)".ToLowerInvariant()
        number = $Drive.ControllerNumber; location = $Drive.ControllerLocation
    }
}

# Returns the fields of the place that the cmdlet's parameters give. A controller may stand for its VM.
function Get-WantedPlace([Management.Automation.PSCmdlet] $Cmdlet) {
    $place, $given = (Get-Body $Cmdlet $PlaceFields), $Cmdlet.MyInvocation.BoundParameters.VMName[0]
    if ((Get-Origin $given)?['Kind'] -match '^VM(\w+)Controller$') {
        $place.controller, $place.number = $Matches[1].ToLowerInvariant(), $given.ControllerNumber
    }
    $place
}

# Runs $AtPlace for the drives of the cmdlet's kind that are at the place that its parameters give.
function Invoke-OnDrive([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $AtPlace) {
    $wanted = Get-WantedPlace $Cmdlet
    Invoke-OnPart $Cmdlet ($Cmdlet.MyInvocation.MyCommand.Noun -replace '^VM') {
        param([object] $drive)
        $place = Get-Place $drive
        if (-not $wanted.Keys.Where({ $place[$_] -ne $wanted[$_] })) { & $AtPlace $drive }
    }
}

# Hyper-V tries IDE before SCSI. Returns true if a disk can now be added at an IDE location that fits $Wanted.
function Test-IdePlace([object] $Machine, [hashtable] $Wanted) {
    if ($Machine.State -ne 'Off') { return $false }
    $controllers = @(Get-Part $Machine VMIdeController).Where({ $Wanted['number'] -in $null, $_.ControllerNumber })
    foreach ($controller in $controllers) {
        $taken = $controller.Drives.ForEach({ $_.ControllerLocation })
        foreach ($location in 0, 1) {
            if ($Wanted['location'] -in $null, $location -and $location -notin $taken) { return $true }
        }
    }
    $false
}

function Add-Drive([Management.Automation.PSCmdlet] $Cmdlet, [object] $Machine, [string] $Kind) {
    if (-not (Confirm-Change $Cmdlet $Machine)) { return }
    $body = (Get-WantedPlace $Cmdlet) + (Get-Body $Cmdlet @{ Path = 'path' }) +
        (Get-PassiveField $Machine HardDiskDrive $Cmdlet.MyInvocation.BoundParameters)
    if ($Kind -eq 'HardDiskDrive' -and -not $body['controller'] -and (Test-IdePlace $Machine $body)) {
        $body.controller = 'ide'
    }
    Invoke-Hardware $Machine add-drive ($body + @{ dvd = $Kind -eq 'DvdDrive' })
    if ($Cmdlet.MyInvocation.BoundParameters['Passthru']) { @(Get-Part $Machine $Kind)[-1] }
}

foreach ($command in 'Get-VMHardDiskDrive', 'Get-VMDvdDrive') {
    Add-Command $command {
        # .SYNOPSIS
        # Gets the drives of a VM, a controller or a checkpoint.
        [CmdletBinding()]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMDriveController', 'VMSnapshot', 'VMCheckpoint')]
            [psobject[]] $VMName,
            [Microsoft.HyperV.PowerShell.ControllerType] $ControllerType, [int] $ControllerNumber,
            [int] $ControllerLocation, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process { Invoke-OnDrive $PSCmdlet { param([object] $drive) $drive } }
    }
}

function Add-VMHardDiskDrive {
    # .SYNOPSIS
    # Attaches a virtual hard disk to a VM. IOPS limits are stored, but have no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMDriveController')] [psobject[]] $VMName,
        [Microsoft.HyperV.PowerShell.ControllerType] $ControllerType, [int] $ControllerNumber,
        [int] $ControllerLocation,
        [Parameter(Mandatory)] [string] $Path, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
        [uint64] $MaximumIOPS, [uint64] $MinimumIOPS, [Nullable[guid]] $QosPolicyID,
        [Alias('ShareVirtualDisk')] [switch] $SupportPersistentReservations,
        [Alias('OverrideCacheAttributes')] [Microsoft.HyperV.PowerShell.CacheAttributes] $WriteHardeningMethod,
        [ValidateSet('', 'Primordial')] [string] $ResourcePoolName, [switch] $AllowUnverifiedPaths,
        [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Add-Drive $PSCmdlet $machine HardDiskDrive
        }
    }
}

function Add-VMDvdDrive {
    # .SYNOPSIS
    # Gives a VM a DVD drive, which is empty unless -Path names an image.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMDriveController')] [psobject[]] $VMName,
        [int] $ControllerNumber,
        [int] $ControllerLocation, [string] $Path, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
        [ValidateSet('', 'Primordial')] [string] $ResourcePoolName, [switch] $AllowUnverifiedPaths,
        [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Add-Drive $PSCmdlet $machine DvdDrive
        }
    }
}

# The Path of a drive is the disk of the latest checkpoint, but the cluster knows the drive by the disk below.
function Get-BasePath([object] $Drive) { "$((Get-Origin $Drive).Entry.path)" }

# A drive that changes its place is added at the new one, with all of its settings.
function Set-Drive([Management.Automation.PSCmdlet] $Cmdlet, [object] $Drive, [string] $Path) {
    if (-not (Confirm-Change $Cmdlet $Drive)) { return }
    $values, $from, $to = @{}, (Get-Place $Drive), (Get-Place $Drive)
    foreach ($one in $Drive.PSObject.Properties) { $values[$one.Name] = $one.Value }
    if ($Path -eq $Drive.Path) { $Path = Get-BasePath $Drive }
    $before = @{ path = Get-BasePath $Drive } + (Get-PassiveField $Drive HardDiskDrive $values)
    foreach ($one in $Cmdlet.MyInvocation.BoundParameters.GetEnumerator()) { $values[$one.Key] = $one.Value }
    $after = @{ path = ConvertTo-WindowsPath $Path } + (Get-PassiveField $Drive HardDiskDrive $values)
    $wanted = Get-Body $Cmdlet @{
        ToControllerType = 'controller'; ToControllerNumber = 'number'; ToControllerLocation = 'location'
    }
    foreach ($key in $wanted.Keys) { $to[$key] = $wanted[$key] }
    $kind = (Get-Origin $Drive).Kind
    if ($to.Keys.Where({ $to[$_] -ne $from[$_] })) {
        $medium = @{ dvd = $kind -eq 'DvdDrive' }
        Invoke-Hardware $Drive remove-drive $from
        Invoke-OrUndo {
            Invoke-Hardware $Drive add-drive ($to + $after + $medium)
        } {
            Invoke-Hardware $Drive add-drive ($from + $before + $medium)
        }
    }
    elseif ($kind -eq 'DvdDrive') { Invoke-Hardware $Drive set-drive ($from + @{ path = $after.path }) }
    else {
        $changedPath = $after.path -eq $before.path ? '' : $after.path
        Invoke-Hardware $Drive set-drive ($from + @{ path = $changedPath; settings = $after.settings })
    }
    if ($values['Passthru']) {
        $drives = @(Get-Part (Get-Related $Drive VirtualMachine) $kind)
        $drives.Where({ "$((Get-Place $_).Values)" -eq "$($to.Values)" })
    }
}

function Set-VMDvdDrive {
    # .SYNOPSIS
    # Inserts or ejects the image of a DVD drive, or moves the drive to another controller location.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMDvdDrive')] [psobject[]] $VMName, [int] $ControllerNumber,
        [int] $ControllerLocation, [string] $Path,
        [int] $ToControllerNumber, [int] $ToControllerLocation, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Passthru, [ValidateSet('', 'Primordial')] [string] $ResourcePoolName, [switch] $AllowUnverifiedPaths,
        [pscredential[]] $Credential)
    process {
        $keepsMedium = -not $PSBoundParameters.ContainsKey('Path') -and $PSBoundParameters.Keys -like 'To*'
        $found = [Collections.Generic.List[object]]::new()
        Invoke-OnDrive $PSCmdlet {
            param([object] $drive)
            $found.Add($drive)
            Set-Drive $PSCmdlet $drive ($keepsMedium ? $drive.Path : $Path)
        }
        if (-not $found.Count) {
            Write-Refusal $PSCmdlet (New-Refusal ObjectNotFound ObjectNotFound 'No DVD drive was changed.')
        }
    }
}

function Set-VMHardDiskDrive {
    # .SYNOPSIS
    # Changes the disk, the controller location or the settings of a hard disk drive. IOPS limits are stored, but have
    # no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMHardDiskDrive')] [psobject[]] $VMName,
        [Microsoft.HyperV.PowerShell.ControllerType] $ControllerType, [int] $ControllerNumber,
        [int] $ControllerLocation, [string] $Path, [Microsoft.HyperV.PowerShell.ControllerType] $ToControllerType,
        [int] $ToControllerNumber, [int] $ToControllerLocation, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Passthru, [uint64] $MaximumIOPS, [uint64] $MinimumIOPS, [Nullable[guid]] $QosPolicyID,
        [Alias('ShareVirtualDisk')] [bool] $SupportPersistentReservations,
        [Alias('OverrideCacheAttributes')] [Microsoft.HyperV.PowerShell.CacheAttributes] $WriteHardeningMethod,
        [ValidateSet('', 'Primordial')] [string] $ResourcePoolName, [switch] $AllowUnverifiedPaths,
        [pscredential[]] $Credential)
    process {
        $found = [Collections.Generic.List[object]]::new()
        Invoke-OnDrive $PSCmdlet {
            param([object] $drive)
            $found.Add($drive)
            Set-Drive $PSCmdlet $drive ($Path ? $Path : $drive.Path)
        }
        if (-not $found.Count) {
            Write-Refusal $PSCmdlet (New-Refusal ObjectNotFound ObjectNotFound 'No hard disk drive was changed.')
        }
    }
}

foreach ($command in 'Remove-VMHardDiskDrive', 'Remove-VMDvdDrive') {
    Add-Command $command {
        # .SYNOPSIS
        # Removes a drive from a VM. The disk or image in the drive is not deleted.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMHardDiskDrive', 'VMDvdDrive')] [psobject[]] $VMName,
            [Microsoft.HyperV.PowerShell.ControllerType] $ControllerType, [int] $ControllerNumber,
            [int] $ControllerLocation,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $Passthru)
        process {
            $isDvd = $MyInvocation.MyCommand.Noun -eq 'VMDvdDrive'
            if ((Get-Origin $VMName[0])?['Kind'] -notlike '*Drive' -and
                (Get-Body $PSCmdlet $PlaceFields).Count -lt ($isDvd ? 2 : 3)) {
                $message = "Give a drive, or $($isDvd ? '' : '-ControllerType, ')" +
                    '-ControllerNumber and -ControllerLocation.'
                return Write-Refusal $PSCmdlet (New-Refusal InvalidParameter InvalidArgument $message)
            }
            Invoke-OnDrive $PSCmdlet {
                param([object] $drive)
                if (Confirm-Change $PSCmdlet $drive) { Invoke-Hardware $drive remove-drive (Get-Place $drive) }
                if ($Passthru) { $drive }
            }
        }
    }
}
