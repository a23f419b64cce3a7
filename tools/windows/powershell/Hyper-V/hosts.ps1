# The Hyper-V settings of a node.

function Get-VMHost {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process { Invoke-OnHyperV $PSCmdlet VMHost }
}

# The properties of node/NAME, by parameter.
$HostProperties = [ordered] @{
    VirtualMachinePath = 'VirtualMachinePath'; VirtualHardDiskPath = 'VirtualHardDiskPath'; MaximumStorageMigrations = 'MaximumStorageMigrations'
    VirtualMachineMigrationAuthenticationType = 'MigrationAuthenticationType'; UseAnyNetworkForMigration = 'UseAnyNetworkForMigration'
    NumaSpanningEnabled = 'NumaSpanningEnabled'; EnableEnhancedSessionMode = 'EnableEnhancedSessionMode'
    MacAddressMinimum = 'MacAddressMinimum'; MacAddressMaximum = 'MacAddressMaximum'
}

# The number of simultaneous live migrations is one property for the whole cluster.
function Set-VMHost {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [string] $VirtualMachinePath, [string] $VirtualHardDiskPath,
        [uint32] $MaximumVirtualMachineMigrations, [uint32] $MaximumStorageMigrations, [bool] $UseAnyNetworkForMigration,
        [Microsoft.HyperV.PowerShell.MigrationAuthenticationType] $VirtualMachineMigrationAuthenticationType,
        [Microsoft.HyperV.PowerShell.VMMigrationPerformance] $VirtualMachineMigrationPerformanceOption,
        [bool] $NumaSpanningEnabled, [bool] $EnableEnhancedSessionMode, [switch] $Passthru, [pscredential[]] $Credential,
        [timespan] $ResourceMeteringSaveInterval,
        [ValidatePattern('^([0-9a-f]{2}[-:]?){6}$')] [string] $MacAddressMinimum, [ValidatePattern('^([0-9a-f]{2}[-:]?){6}$')] [string] $MacAddressMaximum)
    process {
        $changes = Get-GivenProperty $PSCmdlet $HostProperties
        if ($null -ne ($option = $VirtualMachineMigrationPerformanceOption)) { $changes.EnableCompression, $changes.MigrationOverSmb = ($option -eq 'Compression'), ($option -eq 'SMB') }
        $ofCluster = Get-GivenProperty $PSCmdlet @{ MaximumVirtualMachineMigrations = 'MaximumParallelMigrations' }
        Invoke-OnHyperV $PSCmdlet VMHost {
            if (-not (Confirm-Change $PSCmdlet $args[0])) { return }
            Set-Configuration (Get-Origin $args[0]).Connection cluster $ofCluster
            Set-Configuration (Get-Origin $args[0]).Connection "node/$($args[0])" $changes
            if ($ResourceMeteringSaveInterval) { Set-HostObject $args[0] VMHost Metering @{ Interval = "$ResourceMeteringSaveInterval" } }
            if ($Passthru) { $args[0] }
        }
    }
}

foreach ($command in 'Enable-VMMigration', 'Disable-VMMigration') {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
            [pscredential[]] $Credential)
        process {
            $isOn = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnHyperV $PSCmdlet VMHost {
                if (Confirm-Change $PSCmdlet $args[0]) { Set-Setting $args[0] EnableVirtualSystemMigration $isOn 'node/{0}' }
                if ($Passthru) { $args[0] }
            }
        }
    }
}

function Get-VMHostSupportedVersion {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Default,
        [pscredential[]] $Credential)
    process {
        Invoke-OnHyperV $PSCmdlet VMHost {
            $usual = (Get-Row $args[0]).default_vm_version
            foreach ($version in $args[0].SupportedVmVersions.Where({ -not $Default -or $_ -eq $usual })) {
                [pscustomobject] @{ PSTypeName = 'Failsim.VMHostSupportedVersion'; Name = "Configuration version $version"; Version = [version] $version; IsDefault = $version -eq $usual }
            }
        }
    }
}

# Every node has one NUMA node.
function Get-VMHostNumaNode {
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            $system = Failsim\Get-CimInstance Win32_OperatingSystem -ComputerName $args[0].Name
            [pscustomobject] @{
                NodeId = 0; MemoryTotal = [long] ($system.TotalVisibleMemorySize / 1KB); MemoryAvailable = [long] ($system.FreePhysicalMemory / 1KB)
                ProcessorsAvailability = @(100) * (Get-Related $args[0] VMHost).LogicalProcessorCount; ComputerName = $args[0].Name
            }
        }
    }
}

function Get-VMHostNumaNodeStatus {
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential, [ValidateSet(0)] [int] $Id)
    process {
        Invoke-OnHyperV $PSCmdlet VirtualMachine {
            param([object] $machine)
            if (-not $machine.MemoryAssigned) { return }
            [pscustomobject] @{ NodeId = 0; MemoryUsed = [long] ($machine.MemoryAssigned / 1MB); VMId = $machine.Id; VMName = $machine.Name; ComputerName = $machine.ComputerName }
        }
    }
}

# No node has hardware that it could pass to a guest, so these lists are empty.
foreach ($command in 'Get-VMHostAssignableDevice', 'Get-VMHostPartitionableGpu', 'Get-VMRemoteFXPhysicalVideoAdapter', 'Get-VMSan') {
    Add-Command $command {
        [CmdletBinding()]
        param([Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        Add-Asked empty $MyInvocation.MyCommand.Name
        Invoke-OnComputer $PSCmdlet { }
    }
}
