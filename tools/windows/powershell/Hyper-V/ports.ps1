# The controllers, COM ports, BIOS and video settings of a VM. They are stored, but do not affect the guest.

foreach ($command in 'Get-VMScsiController', 'Get-VMIdeController', 'Get-VMComPort') {
    Add-Command $command {
        # .SYNOPSIS
        # Gets the controllers or COM ports of a VM, or only the one that has the given number.
        [CmdletBinding()]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName,
            [Alias('ControllerNumber')] [Nullable[int]] $Number,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            Invoke-OnPart $PSCmdlet $MyInvocation.MyCommand.Noun {
                param([object] $device)
                if ($Number -in $null, (Get-Origin $device).Entry.number) { $device }
            }
        }
    }
}

function Add-VMScsiController {
    # .SYNOPSIS
    # Adds a SCSI controller to a VM that is off.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Assert-Off $machine
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            Update-PassiveSetting $machine {
                param([hashtable] $hardware)
                @{ ScsiControllers = $hardware.ports.scsi_controllers }
                @{ ScsiControllers = @(Get-Part $machine VMScsiController).Count + 1 }
            }
            if ($Passthru) { @(Get-Part $machine VMScsiController)[-1] }
        }
    }
}

# Returns all SCSI controllers of the VM, or fails if the one with this number cannot be removed.
function Get-ControllerBeforeRemoval([object] $Machine, [Nullable[int]] $Number) {
    $all = @(Get-Part $Machine VMScsiController)
    if ($null -eq $Number -or $Number -lt 0 -or $Number -ge $all.Count) {
        throw (New-MissingRefusal VMScsiController $Number)
    }
    if ($all.Where({ $_.ControllerNumber -ge $Number -and $_.Drives })) {
        $message = 'Remove the drives of this controller and of the later ones first.'
        throw (New-Lack feature 'removing a controller with drives' $message)
    }
    $all
}

function Remove-VMScsiController {
    # .SYNOPSIS
    # Removes a SCSI controller from a VM that is off. Neither that controller nor a later one may have drives.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMScsiController')] [psobject[]] $VMName,
        [Nullable[int]] $ControllerNumber,
        [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Assert-Off $machine
            $number = $ControllerNumber ?? (Get-WantedPlace $PSCmdlet)['number']
            $all = @(Get-ControllerBeforeRemoval $machine $number)
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            Update-PassiveSetting $machine {
                param([hashtable] $hardware)
                @{ ScsiControllers = $hardware.ports.scsi_controllers }
                @{ ScsiControllers = @(Get-ControllerBeforeRemoval $machine $number).Count - 1 }
            }
            if ($Passthru) { $all[$number] }
        }
    }
}

function Set-VMComPort {
    # .SYNOPSIS
    # Stores the path and the debugger mode of a COM port. No pipe is opened.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMComPort')] [psobject[]] $VMName,
        [ValidateRange(1, 2)] [int] $Number, [string] $Path, [Microsoft.HyperV.PowerShell.OnOffState] $DebuggerMode,
        [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        if (-not $Number -and (Get-Origin $VMName[0])?['Kind'] -ne 'VMComPort') {
            $refusal = New-Refusal InvalidParameter InvalidArgument 'Give a COM port, or its -Number.'
            return Write-Refusal $PSCmdlet $refusal
        }
        Invoke-OnPart $PSCmdlet VMComPort {
            param([object] $port)
            $own = (Get-Origin $port).Entry.number
            if ($Number -notin 0, $own) { return }
            $changes = Get-GivenProperty $PSCmdlet @{ Path = "ComPath$own"; DebuggerMode = "ComDebuggerMode$own" }
            Set-VmSetting $PSCmdlet $port VMPorts $changes
            if ($Passthru) { @(Get-Part $port VMComPort)[$own - 1] }
        }
    }
}

function Set-VMBios {
    # .SYNOPSIS
    # Stores the startup order and the Num Lock setting of a generation 1 VM. They do not affect the guest.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMBios')] [psobject[]] $VMName,
        [switch] $EnableNumLock, [switch] $DisableNumLock,
        [ValidateCount(4, 4)] [ValidateSet('Floppy', 'CD', 'IDE', 'LegacyNetworkAdapter', 'NetworkAdapter', 'VHD')]
        [string[]] $StartupOrder,
        [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        $values = @{ StartupOrder = $StartupOrder ? (Format-StartupOrder $StartupOrder) : $null }
        if ($EnableNumLock -or $DisableNumLock) { $values.NumLockEnabled = [bool] $EnableNumLock }
        Invoke-OnPart $PSCmdlet VMBios {
            param([object] $bios)
            if (Confirm-Change $PSCmdlet $bios.VMName) { Set-PassiveSetting $bios VMBios $values }
            if ($Passthru) { Get-Part $bios VMBios }
        }
    }
}

function Format-StartupOrder([string[]] $Devices) {
    $biosDevices = $Devices -replace '^VHD$', 'IDE' -replace '^NetworkAdapter$', 'LegacyNetworkAdapter'
    ($biosDevices | Select-Object -Unique -CaseInsensitive) -join ','
}

function Set-VMVideo {
    # .SYNOPSIS
    # Stores the screen resolution of a VM. It does not affect the guest.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMVideo')] [psobject[]] $VMName,
        [ValidateSet('Maximum', 'Single', 'Default')] [string] $ResolutionType, [uint16] $HorizontalResolution,
        [uint16] $VerticalResolution,
        [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Set-VmSetting $PSCmdlet $machine VMVideo
            if ($Passthru) { Get-Part $machine VMVideo }
        }
    }
}

function Set-VMFloppyDiskDrive {
    # .SYNOPSIS
    # Accepts only a request to empty the floppy drive of a VM. There are no floppy images, so the drive is always
    # empty.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMFloppyDiskDrive')] [psobject[]] $VMName,
        [string] $Path, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if (-not $machine.FloppyDrive) {
                $message = "'$machine' is a generation 2 VM, which has no floppy drive."
                throw (New-Refusal InvalidParameter InvalidArgument $message)
            }
            if ($Path) { throw (New-Lack feature 'floppy images' 'Floppy images are not simulated.') }
            if ($Passthru) { $machine.FloppyDrive }
        }
    }
}
