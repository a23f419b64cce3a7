# The controllers, COM ports, BIOS and video settings of a VM. They are stored, but do not affect the guest.

foreach ($command in 'Get-VMScsiController', 'Get-VMIdeController', 'Get-VMComPort') {
    Add-Command $command {
        [CmdletBinding()]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [Alias('ControllerNumber')] [Nullable[int]] $Number,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process { Invoke-OnPart $PSCmdlet $MyInvocation.MyCommand.Noun { if ($Number -in $null, (Get-Origin $args[0]).Entry.number) { $args[0] } } }
    }
}

function Add-VMScsiController {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            Assert-Off $args[0]
            Set-VmSetting $PSCmdlet $args[0] VMPorts @{ ScsiControllers = @(Get-Part $args[0] VMScsiController).Count + 1 }
            if ($Passthru) { @(Get-Part $args[0] VMScsiController)[-1] }
        }
    }
}

function Remove-VMScsiController {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMScsiController')] [psobject[]] $VMName, [Nullable[int]] $ControllerNumber,
        [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            Assert-Off $args[0]
            $number, $all = ($ControllerNumber ?? (Get-WantedPlace $PSCmdlet)['number']), @(Get-Part $args[0] VMScsiController)
            if ($null -eq $number -or $number -lt 0 -or $number -ge $all.Count) { throw (New-MissingRefusal VMScsiController $number) }
            if ($all.Where({ $_.ControllerNumber -ge $number -and $_.Drives })) {
                throw (New-Lack feature 'removing a controller with drives' 'Remove the drives of this controller and of the later ones first.')
            }
            Set-VmSetting $PSCmdlet $args[0] VMPorts @{ ScsiControllers = $all.Count - 1 }
            if ($Passthru) { $all[$number] }
        }
    }
}

function Set-VMComPort {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMComPort')] [psobject[]] $VMName, [ValidateRange(1, 2)] [int] $Number, [string] $Path,
        [Microsoft.HyperV.PowerShell.OnOffState] $DebuggerMode, [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        if (-not $Number -and (Get-Origin $VMName[0])?['Kind'] -ne 'VMComPort') {
            return Write-Refusal $PSCmdlet (New-Refusal InvalidParameter InvalidArgument 'Give a COM port, or its -Number.')
        }
        Invoke-OnPart $PSCmdlet VMComPort {
            $own = (Get-Origin $args[0]).Entry.number
            if ($Number -notin 0, $own) { return }
            Set-VmSetting $PSCmdlet $args[0] VMPorts (Get-GivenProperty $PSCmdlet @{ Path = "ComPath$own"; DebuggerMode = "ComDebuggerMode$own" })
            if ($Passthru) { @(Get-Part $args[0] VMComPort)[$own - 1] }
        }
    }
}

function Set-VMBios {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMBios')] [psobject[]] $VMName, [switch] $EnableNumLock, [switch] $DisableNumLock,
        [ValidateCount(4, 4)] [ValidateSet('Floppy', 'CD', 'IDE', 'LegacyNetworkAdapter', 'NetworkAdapter', 'VHD')] [string[]] $StartupOrder,
        [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        $values = @{ StartupOrder = $StartupOrder ? (Format-StartupOrder $StartupOrder) : $null }
        if ($EnableNumLock -or $DisableNumLock) { $values.NumLockEnabled = [bool] $EnableNumLock }
        Invoke-OnPart $PSCmdlet VMBios {
            if (Confirm-Change $PSCmdlet $args[0].VMName) { Set-PassiveSetting $args[0] VMBios $values }
            if ($Passthru) { Get-Part $args[0] VMBios }
        }
    }
}

function Format-StartupOrder([string[]] $Devices) {
    ($Devices -replace '^VHD$', 'IDE' -replace '^NetworkAdapter$', 'LegacyNetworkAdapter' | Select-Object -Unique -CaseInsensitive) -join ','
}

function Set-VMVideo {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMVideo')] [psobject[]] $VMName,
        [ValidateSet('Maximum', 'Single', 'Default')] [string] $ResolutionType, [uint16] $HorizontalResolution, [uint16] $VerticalResolution,
        [switch] $Passthru, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process { Invoke-OnVm $PSCmdlet { Set-VmSetting $PSCmdlet $args[0] VMVideo; if ($Passthru) { Get-Part $args[0] VMVideo } } }
}

# There are no floppy images, so the drive is always empty, and only a request to empty it succeeds.
function Set-VMFloppyDiskDrive {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMFloppyDiskDrive')] [psobject[]] $VMName, [string] $Path, [switch] $Passthru,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            if (-not $args[0].FloppyDrive) { throw (New-Refusal InvalidParameter InvalidArgument "'$($args[0])' is of generation 2, which has no floppy drive.") }
            if ($Path) { throw (New-Lack feature 'floppy images' 'Floppy images are not simulated.') }
            if ($Passthru) { $args[0].FloppyDrive }
        }
    }
}
