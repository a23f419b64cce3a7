# The security settings of a VM. They are stored, but nothing is encrypted.

function Set-VMSecurity {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [bool] $EncryptStateAndVmMigrationTraffic,
        [bool] $VirtualizationBasedSecurityOptOut, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
        [pscredential[]] $Credential)
    process { Invoke-OnVm $PSCmdlet { Set-VmSetting $PSCmdlet $args[0] VMSecurity; if ($Passthru) { Get-Part $args[0] VMSecurity } } }
}

foreach ($command in 'Enable-VMTPM', 'Disable-VMTPM') {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName, [Alias('CimSession')] [psobject[]] $ComputerName,
            [switch] $Passthru, [pscredential[]] $Credential)
        process {
            $isOn = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnVm $PSCmdlet {
                if ($isOn -and -not (Get-Part $args[0] VMSecurity).HasKeyProtector) {
                    throw (New-Refusal InvalidState InvalidOperation "'$($args[0])' has no key protector: run Set-VMKeyProtector first.")
                }
                Set-VmSetting $PSCmdlet $args[0] VMSecurity @{ TpmEnabled = $isOn }
                if ($Passthru) { $args[0] }
            }
        }
    }
}

function Set-VMKeyProtector {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, Position = 0, ValueFromPipeline)] [Alias('VM')] [psobject[]] $VMName,
        [Parameter(Mandatory, ParameterSetName = 'New')] [switch] $NewLocalKeyProtector, [Parameter(Mandatory, ParameterSetName = 'Given')] [byte[]] $KeyProtector,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
    process { Invoke-OnVm $PSCmdlet { Set-VmSetting $PSCmdlet $args[0] VMSecurity @{ HasKeyProtector = $true }; if ($Passthru) { $args[0] } } }
}
