# The name and the settings of a VM, and its processors, memory, firmware and integration services.

$PartOf = @{
    'Get-VMProcessor' = 'VMProcessor'; 'Get-VMFirmware' = 'VMFirmware'
    'Get-VMIntegrationService' = 'VMIntegrationComponent'
    'Get-VMSecurity' = 'VMSecurity'; 'Get-VMMemory' = 'VMMemory'; 'Get-VMBios' = 'VMBios'; 'Get-VMVideo' = 'VMVideo'
    'Get-VMFloppyDiskDrive' = 'VMFloppyDiskDrive'
}
foreach ($command in $PartOf.Keys) {
    Add-Command $command {
        # .SYNOPSIS
        # Gets the settings of the VM component that the cmdlet is named after.
        [CmdletBinding()]
        param([Parameter(ValueFromPipeline)] [Alias('VM')] [ValidateNotNull()] [psobject[]] $VMName, [string[]] $Name,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process { Invoke-OnPart $PSCmdlet $PartOf[$MyInvocation.MyCommand.Name] }
    }
}

# The fields of the request `vm set`, by parameter.
$SettingFields = @{
    ProcessorCount = 'processor_count'; Reserve = 'processor_reserve'; Maximum = 'processor_maximum'
    RelativeWeight = 'processor_weight'; CompatibilityForMigrationEnabled = 'migration_compatibility'
    ExposeVirtualizationExtensions = 'nested_virtualization'
    MemoryStartupBytes = 'memory_bytes'; MemoryMinimumBytes = 'minimum_memory_bytes'
    MemoryMaximumBytes = 'maximum_memory_bytes'
    DynamicMemoryEnabled = 'dynamic_memory'; Buffer = 'memory_buffer'; Priority = 'memory_priority'
    Notes = 'notes'; AutomaticStartAction = 'start_action'; AutomaticStartDelay = 'start_delay_seconds'
    AutomaticStopAction = 'stop_action'; CheckpointType = 'checkpoint_type'
    AutomaticCheckpointsEnabled = 'automatic_checkpoints'
    EnableSecureBoot = 'secure_boot'; SecureBootTemplate = 'secure_boot_template'
}

function Assert-Off([object] $Machine) {
    if ($Machine.State -ne 'Off') { throw (New-Refusal InvalidState InvalidOperation "'$Machine' has to be off.") }
}

function Set-PassiveSetting([object] $Machine, [string] $Kind, [hashtable] $Values) {
    Invoke-Hardware $Machine set (Get-PassiveField $Machine $Kind $Values)
}

# $Kind is the object whose passive settings the cmdlet takes. $More holds those that are not parameters. $Edit
# computes further ones, as for Update-PassiveSetting.
function Set-VmSetting([Management.Automation.PSCmdlet] $Cmdlet, [object] $Machine, [string] $Kind,
    [hashtable] $More = @{}, [scriptblock] $Edit) {
    if (-not (Confirm-Change $Cmdlet $Machine)) { return }
    $body, $bound = (Get-Body $Cmdlet $SettingFields), $Cmdlet.MyInvocation.BoundParameters
    if ($bound['DynamicMemory'] -and $bound['StaticMemory']) {
        throw (New-Refusal InvalidParameter InvalidArgument 'Give -DynamicMemory or -StaticMemory, not both.')
    }
    if ($bound['DynamicMemory'] -or $bound['StaticMemory']) {
        $body.dynamic_memory = $bound['DynamicMemory'] ? 'on' : 'off'
    }
    if ($Kind) { $body += Get-PassiveField $Machine $Kind ($More + $bound) }
    if ($Edit) { Update-PassiveSetting $Machine $Edit $body }
    elseif ($body.Count) { Invoke-Hardware $Machine set $body }
    if ($bound.ContainsKey('AutomaticCriticalErrorActionTimeout')) {
        Set-Setting $Machine AutomaticCriticalErrorActionTimeout $bound.AutomaticCriticalErrorActionTimeout 'vm/{0}'
    }
    if ($bound['NewVMName']) { Rename-ClusterObject $Machine vms $bound.NewVMName }
}

function Set-VM {
    # .SYNOPSIS
    # Changes the general settings of a VM, such as its name, memory, processor count and automatic actions.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [ValidateRange(1, 2048)] [long] $ProcessorCount, [string] $Notes,
        [Microsoft.HyperV.PowerShell.StartAction] $AutomaticStartAction,
        [ValidateRange('NonNegative')] [int] $AutomaticStartDelay,
        [Microsoft.HyperV.PowerShell.StopAction] $AutomaticStopAction,
        [Alias('Checkpoint')] [Microsoft.HyperV.PowerShell.CheckpointType] $CheckpointType,
        [bool] $AutomaticCheckpointsEnabled,
        [switch] $StaticMemory, [switch] $DynamicMemory, [long] $MemoryStartupBytes, [long] $MemoryMinimumBytes,
        [long] $MemoryMaximumBytes, [string] $NewVMName, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Passthru, [Microsoft.HyperV.PowerShell.CriticalErrorAction] $AutomaticCriticalErrorAction,
        [ValidateRange(0, 1440)] [int] $AutomaticCriticalErrorActionTimeout,
        [bool] $GuestControlledCacheTypes, [uint64] $HighMemoryMappedIoSpace, [uint32] $LowMemoryMappedIoSpace,
        [Microsoft.HyperV.PowerShell.OnOffState] $LockOnDisconnect, [string] $SmartPagingFilePath,
        [Alias('CheckpointFileLocation')] [string] $SnapshotFileLocation, [switch] $AllowUnverifiedPaths,
        [pscredential[]] $Credential,
        [ValidateSet('VMBus', 'HvSocket')] [string] $EnhancedSessionTransportType, [bool] $BatteryPassthroughEnabled)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Set-VmSetting $PSCmdlet $machine VirtualMachine
            if ($Passthru) { $machine }
        }
    }
}

function Rename-VM {
    # .SYNOPSIS
    # Gives a VM a new name.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline, Position = 0)] [Alias('Name', 'VM')] [psobject[]] $VMName,
        [Parameter(Mandatory, Position = 1)] [Alias('NewName')] [string] $NewVMName,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Set-VmSetting $PSCmdlet $machine
            if ($Passthru) { $machine }
        }
    }
}

function Set-VMMemory {
    # .SYNOPSIS
    # Changes the startup memory and the dynamic memory settings of a VM.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMMemory')] [psobject[]] $VMName,
        [Alias('StartupBytes')] [long] $MemoryStartupBytes, [Alias('MinimumBytes')] [long] $MemoryMinimumBytes,
        [Alias('MaximumBytes')] [long] $MemoryMaximumBytes, [bool] $DynamicMemoryEnabled, [int] $Buffer,
        [int] $Priority,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [pscredential[]] $Credential,
        [ValidateSet('', 'Primordial')] [string] $ResourcePoolName)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Set-VmSetting $PSCmdlet $machine
            if ($Passthru) { Get-Part $machine VMMemory }
        }
    }
}

function Set-VMProcessor {
    # .SYNOPSIS
    # Changes the number and the settings of a VM's processors. The NUMA limits are stored, but have no effect.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMProcessor')] [psobject[]] $VMName,
        [Alias('Count')] [ValidateRange(1, 2048)] [long] $ProcessorCount,
        [bool] $CompatibilityForMigrationEnabled, [bool] $ExposeVirtualizationExtensions,
        [ValidateRange(0, 100)] [long] $Reserve, [ValidateRange(0, 100)] [long] $Maximum,
        [ValidateRange(1, 10000)] [int] $RelativeWeight, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Passthru, [bool] $CompatibilityForOlderOperatingSystemsEnabled, [bool] $EnableHostResourceProtection,
        [long] $HwThreadCountPerCore,
        [int] $MaximumCountPerNumaNode, [int] $MaximumCountPerNumaSocket, [pscredential[]] $Credential,
        [ValidateSet('', 'Primordial')] [string] $ResourcePoolName)
    process {
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            Set-VmSetting $PSCmdlet $machine VMProcessor
            if ($Passthru) { Get-Part $machine VMProcessor }
        }
    }
}

function Format-BootOrder([object] $Machine, [psobject[]] $Sources) {
    $keys = foreach ($source in $Sources) {
        $device = $source.PSObject.Properties['Device'] ? $source.Device : $source
        if ((Get-Origin $device)?['Kind'] -notmatch 'Drive|Adapter' -or $device.VMId -ne $Machine.Id) {
            $message = "'$device' is not a drive or an adapter of '$Machine'."
            throw (New-Refusal InvalidParameter InvalidArgument $message)
        }
        Get-BootKey $device
    }
    $omitted = @(Get-BootDevice $Machine @()).ForEach({ Get-BootKey $_ }).Where({ $_ -notin $keys })
    (@($keys) + ($omitted -replace '^', '-') | Select-Object -Unique) -join ','
}

function Set-VMFirmware {
    # .SYNOPSIS
    # Stores the boot order, Secure Boot and the other firmware settings of a generation 2 VM.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VM', 'VMFirmware')] [psobject[]] $VMName,
        [Microsoft.HyperV.PowerShell.OnOffState] $EnableSecureBoot,
        [ValidateSet('MicrosoftWindows', 'MicrosoftUEFICertificateAuthority', 'OpenSourceShieldedVM')]
        [string] $SecureBootTemplate,
        [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru, [psobject[]] $BootOrder,
        [psobject] $FirstBootDevice, [Microsoft.HyperV.PowerShell.ConsoleModeType] $ConsoleMode,
        [Microsoft.HyperV.PowerShell.OnOffState] $PauseAfterBootFailure,
        [Microsoft.HyperV.PowerShell.IPProtocolPreference] $PreferredNetworkBootProtocol, [pscredential[]] $Credential,
        [guid] $SecureBootTemplateId)
    process {
        Invoke-OnPart $PSCmdlet VMFirmware {
            param([object] $firmware)
            $machine = Get-Related $firmware VirtualMachine
            if ($SecureBootTemplateId) {
                $template = $Constants.BootTemplates.GetEnumerator().Where({ $_.Value -eq $SecureBootTemplateId })
                if (-not $template) {
                    $message = "No Secure Boot template has the ID $SecureBootTemplateId."
                    throw (New-Refusal InvalidParameter InvalidArgument $message)
                }
                $PSCmdlet.MyInvocation.BoundParameters.SecureBootTemplate = $template[0].Key
            }
            $reorder = {
                $current = Get-Part $machine VMFirmware
                $sources = $FirstBootDevice ? @($FirstBootDevice) + $current.BootOrder : $BootOrder
                @{ BootDevices = $current.BootDevices }
                @{ BootDevices = Format-BootOrder $machine $sources }
            }
            Set-VmSetting $PSCmdlet $machine VMFirmware -Edit ($FirstBootDevice -or $BootOrder ? $reorder : $null)
            if ($Passthru) { Get-Part $machine VMFirmware }
        }
    }
}

foreach ($command in 'Enable-VMIntegrationService', 'Disable-VMIntegrationService') {
    Add-Command $command {
        # .SYNOPSIS
        # Turns an integration service of a VM on or off.
        [CmdletBinding(SupportsShouldProcess)]
        param([psobject[]] $Name,
            [Parameter(ValueFromPipeline)] [Alias('VM', 'VMIntegrationService')] [psobject[]] $VMName,
            [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $Passthru)
        process {
            if (-not $VMName) {  # The service itself may come first.
                if (-not $Name -or -not (Get-Origin $Name[0])) {
                    $refusal = New-Refusal InvalidParameter InvalidArgument 'Give a VM or a service.'
                    return Write-Refusal $PSCmdlet $refusal
                }
                $PSBoundParameters.VMName = $Name
            }
            $field = "$($MyInvocation.MyCommand.Verb)_service".ToLowerInvariant()
            Invoke-OnPart $PSCmdlet VMIntegrationComponent {
                param([object] $service)
                if (Confirm-Change $PSCmdlet $service) { Invoke-Hardware $service set @{ $field = $service.Name } }
                if ($Passthru) { @(Get-Part $service VMIntegrationComponent) -eq $service }
            }
        }
    }
}
