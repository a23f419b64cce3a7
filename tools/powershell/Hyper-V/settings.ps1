# The name and the settings of a VM, and its processors, memory, firmware and integration services.

$PartOf = @{
    'Get-VMProcessor' = 'VMProcessor'; 'Get-VMFirmware' = 'VMFirmware'; 'Get-VMIntegrationService' = 'VMIntegrationComponent'
    'Get-VMSnapshot' = 'VMSnapshot'; 'Get-VMMemory' = 'VMMemory'
}
foreach ($command in $PartOf.Keys) {
    Add-Command $command {
        [CmdletBinding()]
        param([Parameter(ValueFromPipeline)] [Alias('VM')] [ValidateNotNull()] [psobject[]] $VMName, [string[]] $Name,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process { Invoke-OnPart $PSCmdlet $PartOf[$MyInvocation.MyCommand.Name] }
    }
}

# The fields of the request `vm set`, by parameter.
$SettingFields = @{
    ProcessorCount = 'processor_count'; Reserve = 'processor_reserve'; Maximum = 'processor_maximum'
    RelativeWeight = 'processor_weight'; CompatibilityForMigrationEnabled = 'migration_compatibility'
    ExposeVirtualizationExtensions = 'nested_virtualization'
    MemoryStartupBytes = 'memory_bytes'; MemoryMinimumBytes = 'minimum_memory_bytes'; MemoryMaximumBytes = 'maximum_memory_bytes'
    DynamicMemoryEnabled = 'dynamic_memory'; Buffer = 'memory_buffer'; Priority = 'memory_priority'
    Notes = 'notes'; AutomaticStartAction = 'start_action'; AutomaticStartDelay = 'start_delay_seconds'
    AutomaticStopAction = 'stop_action'; CheckpointType = 'checkpoint_type'; AutomaticCheckpointsEnabled = 'automatic_checkpoints'
    EnableSecureBoot = 'secure_boot'; SecureBootTemplate = 'secure_boot_template'
}

function Set-VmSetting([Management.Automation.PSCmdlet] $Cmdlet, [object] $Machine) {
    if (-not (Confirm-Change $Cmdlet $Machine)) { return }
    $body, $bound = (Get-Body $Cmdlet $SettingFields), $Cmdlet.MyInvocation.BoundParameters
    if ($bound['DynamicMemory'] -and $bound['StaticMemory']) {
        throw (New-Refusal InvalidParameter InvalidArgument 'Give -DynamicMemory or -StaticMemory, not both.')
    }
    if ($bound['DynamicMemory'] -or $bound['StaticMemory']) { $body.dynamic_memory = $bound['DynamicMemory'] ? 'on' : 'off' }
    if ($body.Count) { Invoke-Hardware $Machine set $body }
    if ($bound['NewVMName']) { Rename-ClusterObject $Machine vms $bound.NewVMName }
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
    process { Invoke-OnVm $PSCmdlet { Set-VmSetting $PSCmdlet $args[0]; if ($Passthru) { $args[0] } } }
}

function Rename-VM {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline, Position = 0)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Parameter(Mandatory, Position = 1)] [Alias('NewName')] [string] $NewVMName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru)
    process { Invoke-OnVm $PSCmdlet { Set-VmSetting $PSCmdlet $args[0]; if ($Passthru) { $args[0] } } }
}

function Set-VMMemory {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMMemory')] [psobject[]] $VMName,
        [Alias('StartupBytes')] [long] $MemoryStartupBytes, [Alias('MinimumBytes')] [long] $MemoryMinimumBytes,
        [Alias('MaximumBytes')] [long] $MemoryMaximumBytes, [bool] $DynamicMemoryEnabled, [int] $Buffer, [int] $Priority,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru)
    process { Invoke-OnVm $PSCmdlet { Set-VmSetting $PSCmdlet $args[0]; if ($Passthru) { Get-Part $args[0] VMMemory } } }
}

function Set-VMProcessor {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMProcessor')] [psobject[]] $VMName,
        [Alias('Count')] [ValidateRange(1, 2048)] [long] $ProcessorCount,
        [bool] $CompatibilityForMigrationEnabled, [bool] $ExposeVirtualizationExtensions,
        [ValidateRange(0, 100)] [long] $Reserve, [ValidateRange(0, 100)] [long] $Maximum,
        [ValidateRange(1, 10000)] [int] $RelativeWeight, [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnVm $PSCmdlet { Set-VmSetting $PSCmdlet $args[0] } }
}

function Set-VMFirmware {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMFirmware')] [psobject[]] $VMName,
        [Microsoft.HyperV.PowerShell.OnOffState] $EnableSecureBoot,
        [ValidateSet('MicrosoftWindows', 'MicrosoftUEFICertificateAuthority', 'OpenSourceShieldedVM')] [string] $SecureBootTemplate,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process { Invoke-OnPart $PSCmdlet VMFirmware { Set-VmSetting $PSCmdlet (Get-Related $args[0] VirtualMachine) } }
}

foreach ($command in 'Enable-VMIntegrationService', 'Disable-VMIntegrationService') {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess)]
        param([string[]] $Name, [Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMIntegrationService')] [psobject[]] $VMName,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $field = "$($MyInvocation.MyCommand.Verb)_service".ToLowerInvariant()
            Invoke-OnPart $PSCmdlet VMIntegrationComponent {
                if (Confirm-Change $PSCmdlet $args[0]) { Invoke-Hardware $args[0] set @{ $field = $args[0].Name } }
            }
        }
    }
}
