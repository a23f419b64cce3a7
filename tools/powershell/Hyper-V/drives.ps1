# The hard disk drives of a VM.

# Of each type: how many controllers, and how many locations one has.
$Controllers = @{ IDE = 2, 2; SCSI = 4, 64 }

# An entry for the first place that $Drives leave free, among those that $Place allows.
function New-Drive([object[]] $Drives, [string] $Path, [string] $Type, [hashtable] $Place = @{}) {
    $numbers, $locations = $Controllers[$Type]
    foreach ($number in 0..($numbers - 1)) {
        foreach ($location in 0..($locations - 1)) {
            $drive = @{ ControllerType = $Type; ControllerNumber = $number; ControllerLocation = $location }
            if ((Test-Place $drive $Place) -and -not $Drives.Where({ Test-Place $_ $drive })) { return $drive + @{ Path = $Path } }
        }
    }
    throw (New-Refusal InvalidParameter InvalidArgument "No matching location on a $Type controller is free.")
}

function Test-Place([object] $Drive, [hashtable] $Place) { -not $Place.Keys.Where({ $_ -ne 'Path' -and $Drive.$_ -ne $Place[$_] }) }

function Get-Place([Management.Automation.PSCmdlet] $Cmdlet) { Get-Given $Cmdlet ControllerType, ControllerNumber, ControllerLocation }

function Get-VMHardDiskDrive {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName,
        [Microsoft.HyperV.PowerShell.ControllerType] $ControllerType, [int] $ControllerNumber, [int] $ControllerLocation,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnPart $PSCmdlet HardDiskDrive { if (Test-Place $args[0] (Get-Place $PSCmdlet)) { $args[0] } } }
}

function Add-VMHardDiskDrive {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName,
        [Microsoft.HyperV.PowerShell.ControllerType] $ControllerType = 'SCSI', [int] $ControllerNumber, [int] $ControllerLocation,
        [Parameter(Mandatory)] [string] $Path, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            if ($ControllerType -eq 'IDE') {
                if ($machine.Generation -eq 2) { throw (New-Refusal InvalidParameter InvalidArgument "'$machine' has no IDE controller.") }
                Assert-Off $machine 'an IDE drive is added'
            }
            $drives = @((Get-VmSetting $machine).Drives)
            $drive = New-Drive $drives (ConvertTo-DiskPath $Path) $ControllerType (Get-Place $PSCmdlet)
            if (-not (Confirm-Change $PSCmdlet $machine)) { return }
            Set-Hardware $machine @{ Drives = $drives + $drive }
            if ($Passthru) { @(Get-Part $machine HardDiskDrive)[-1] }
        }
    }
}

function Remove-VMHardDiskDrive {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMHardDiskDrive')] [psobject[]] $VMName,
        [Microsoft.HyperV.PowerShell.ControllerType] $ControllerType, [int] $ControllerNumber, [int] $ControllerLocation,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $place = Get-Place $PSCmdlet
        if ($VMName[0] -isnot [Microsoft.HyperV.PowerShell.HardDiskDrive] -and $place.Count -lt 3) {
            return Write-Refusal $PSCmdlet (New-Refusal InvalidParameter InvalidArgument `
                    'Give a drive, or -ControllerType, -ControllerNumber and -ControllerLocation.')
        }
        Invoke-OnPart $PSCmdlet HardDiskDrive {
            param([object] $drive)
            if (-not (Test-Place $drive $place) -or -not (Confirm-Change $PSCmdlet $drive)) { return }
            $entry = (Get-Origin $drive).Entry
            Set-Hardware $drive @{ Drives = @(@((Get-VmSetting $drive).Drives).Where({ -not (Test-Place $_ $entry) })) }
        }
    }
}
