# The settings of a VM, its processors, firmware and integration services. They are stored and shown.

$PartOf = @{
    'Get-VMProcessor' = 'VMProcessor'; 'Get-VMFirmware' = 'VMFirmware'; 'Get-VMIntegrationService' = 'VMIntegrationComponent'
    'Get-VMNetworkAdapter' = 'VMNetworkAdapter'; 'Get-VMSnapshot' = 'VMSnapshot'
}
foreach ($command in $PartOf.Keys) {
    Add-Command $command {
        [CmdletBinding()]
        param([Parameter(ValueFromPipeline)] [Alias('VM')] [ValidateNotNull()] [psobject[]] $VMName, [string[]] $Name,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process { Invoke-OnPart $PSCmdlet $PartOf[$MyInvocation.MyCommand.Name] }
    }
}

function Assert-Off([object] $Machine, [string] $Change) {
    if ($Machine.State -ne 'Off') {
        throw (New-Refusal InvalidState InvalidOperation "'$Machine' is $($Machine.State): $Change only while it is Off.")
    }
}

function Set-VmHardware([Management.Automation.PSCmdlet] $Cmdlet, [object] $Machine, [hashtable] $Changes) {
    foreach ($name in 'ProcessorCount', 'CompatibilityForMigrationEnabled', 'ExposeVirtualizationExtensions',
        'EnableSecureBoot', 'SecureBootTemplate') {
        if ($Changes.ContainsKey($name) -and $Changes[$name] -ne (Get-VmSetting $Machine).$name) {
            Assert-Off $Machine "$name changes"
        }
    }
    if (Confirm-Change $Cmdlet $Machine) { Set-Hardware $Machine $Changes }
}

function Set-VM {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [ValidateRange(1, 2048)] [long] $ProcessorCount, [string] $Notes,
        [Microsoft.HyperV.PowerShell.StartAction] $AutomaticStartAction, [ValidateRange('NonNegative')] [int] $AutomaticStartDelay,
        [Microsoft.HyperV.PowerShell.StopAction] $AutomaticStopAction,
        [Microsoft.HyperV.PowerShell.CheckpointType] $CheckpointType, [bool] $AutomaticCheckpointsEnabled,
        [switch] $StaticMemory, [switch] $DynamicMemory, [long] $MemoryStartupBytes, [long] $MemoryMinimumBytes,
        [long] $MemoryMaximumBytes, [string] $NewVMName, [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            $bytes = $machine.MemoryStartup
            $kept = @{
                DynamicMemory = $false; MemoryStartupBytes = $bytes; MemoryMinimumBytes = $bytes; MemoryMaximumBytes = $bytes
                NewVMName = $machine.Name
            }
            foreach ($given in (Get-Given $PSCmdlet $kept.Keys).GetEnumerator()) {
                if ($kept[$given.Key] -eq $given.Value) { continue }
                throw (New-Lack parameter "Set-VM -$($given.Key)" `
                        "-$($given.Key) is not simulated: a VM keeps the name and the memory that it was created with.")
            }
            Set-VmHardware $PSCmdlet $machine (Get-Given $PSCmdlet $HardwareDefaults.Keys)
            if ($Passthru) { $machine }
        }
    }
}

function Set-VMProcessor {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMProcessor')] [psobject[]] $VMName,
        [Alias('Count')] [ValidateRange(1, 2048)] [long] $ProcessorCount,
        [bool] $CompatibilityForMigrationEnabled, [bool] $ExposeVirtualizationExtensions,
        [ValidateRange(0, 100)] [long] $Reserve, [ValidateRange(0, 100)] [long] $Maximum,
        [ValidateRange(1, 10000)] [int] $RelativeWeight, [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnVm $PSCmdlet { Set-VmHardware $PSCmdlet $args[0] (Get-Given $PSCmdlet $HardwareDefaults.Keys) } }
}

function Set-VMFirmware {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMFirmware')] [psobject[]] $VMName,
        [Microsoft.HyperV.PowerShell.OnOffState] $EnableSecureBoot,
        [ValidateSet('MicrosoftWindows', 'MicrosoftUEFICertificateAuthority', 'OpenSourceShieldedVM')] [string] $SecureBootTemplate,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnPart $PSCmdlet VMFirmware {
            Set-VmHardware $PSCmdlet (Get-Related $args[0] VirtualMachine) (Get-Given $PSCmdlet $HardwareDefaults.Keys)
        }
    }
}

foreach ($command in 'Enable-VMIntegrationService', 'Disable-VMIntegrationService') {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess)]
        param([string[]] $Name, [Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMIntegrationService')] [psobject[]] $VMName,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            Invoke-OnPart $PSCmdlet VMIntegrationComponent {
                $disabled = @((Get-VmSetting $args[0]).DisabledServices) -ne $args[0].Name
                if ($PSCmdlet.MyInvocation.MyCommand.Verb -eq 'Disable') { $disabled += $args[0].Name }
                if (Confirm-Change $PSCmdlet $args[0]) { Set-Hardware $args[0] @{ DisabledServices = $disabled } }
            }
        }
    }
}
