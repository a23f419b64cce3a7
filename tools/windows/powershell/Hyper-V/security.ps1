# The security settings of a VM. They are stored, but nothing is encrypted.

function Set-VMSecurity {
    # .SYNOPSIS
    # Stores the security settings of a VM. Nothing is encrypted.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName,
        [bool] $EncryptStateAndVmMigrationTraffic,
        [bool] $VirtualizationBasedSecurityOptOut, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
        [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Set-VmSetting $PSCmdlet $machine VMSecurity
            if ($Passthru) { Get-Part $machine VMSecurity }
        }
    }
}

foreach ($command in 'Enable-VMTPM', 'Disable-VMTPM') {
    Add-Command $command {
        # .SYNOPSIS
        # Turns the virtual TPM of a VM on or off. Turning it on needs a key protector, but nothing is encrypted.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName,
            [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
        process {
            $isOn = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnVm $PSCmdlet {
                param([object] $machine)
                if ($isOn -and -not (Get-Part $machine VMSecurity).HasKeyProtector) {
                    $message = "'$machine' has no key protector: run Set-VMKeyProtector first."
                    throw (New-Refusal InvalidState InvalidOperation $message)
                }
                Set-VmSetting $PSCmdlet $machine VMSecurity @{ TpmEnabled = $isOn }
                if ($Passthru) { $machine }
            }
        }
    }
}

function Set-VMKeyProtector {
    # .SYNOPSIS
    # Records that a VM has a key protector, which Enable-VMTPM needs. No key is stored.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName,
        [Parameter(Mandatory, ParameterSetName = 'New')] [switch] $NewLocalKeyProtector,
        [Parameter(Mandatory, ParameterSetName = 'Given')] [byte[]] $KeyProtector,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Set-VmSetting $PSCmdlet $machine VMSecurity @{ HasKeyProtector = $true }
            if ($Passthru) { $machine }
        }
    }
}
