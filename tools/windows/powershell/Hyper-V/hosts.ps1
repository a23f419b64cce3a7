# The Hyper-V settings of a node.

function Get-VMHost {
    # .SYNOPSIS
    # Gets the Hyper-V settings of a node.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process { Invoke-OnHyperV $PSCmdlet VMHost }
}

# The properties of node/NAME, by parameter.
$HostProperties = [ordered] @{
    VirtualMachinePath = 'VirtualMachinePath'; VirtualHardDiskPath = 'VirtualHardDiskPath'
    MaximumStorageMigrations = 'MaximumStorageMigrations'
    VirtualMachineMigrationAuthenticationType = 'MigrationAuthenticationType'
    UseAnyNetworkForMigration = 'UseAnyNetworkForMigration'
    NumaSpanningEnabled = 'NumaSpanningEnabled'; EnableEnhancedSessionMode = 'EnableEnhancedSessionMode'
    MacAddressMinimum = 'MacAddressMinimum'; MacAddressMaximum = 'MacAddressMaximum'
}

function Set-VMHost {
    # .SYNOPSIS
    # Changes the Hyper-V settings of a node. The number of simultaneous live migrations is one property for the whole
    # cluster.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [string] $VirtualMachinePath,
        [string] $VirtualHardDiskPath, [uint32] $MaximumVirtualMachineMigrations, [uint32] $MaximumStorageMigrations,
        [bool] $UseAnyNetworkForMigration,
        [Microsoft.HyperV.PowerShell.MigrationAuthenticationType] $VirtualMachineMigrationAuthenticationType,
        [Microsoft.HyperV.PowerShell.VMMigrationPerformance] $VirtualMachineMigrationPerformanceOption,
        [bool] $NumaSpanningEnabled, [bool] $EnableEnhancedSessionMode, [switch] $Passthru,
        [pscredential[]] $Credential, [timespan] $ResourceMeteringSaveInterval,
        [ValidatePattern('^([0-9a-f]{2}[-:]?){6}$')] [string] $MacAddressMinimum,
        [ValidatePattern('^([0-9a-f]{2}[-:]?){6}$')] [string] $MacAddressMaximum)
    process {
        $changes = Get-GivenProperty $PSCmdlet $HostProperties
        if ($null -ne ($option = $VirtualMachineMigrationPerformanceOption)) {
            $changes.EnableCompression, $changes.MigrationOverSmb = ($option -eq 'Compression'), ($option -eq 'SMB')
        }
        $ofCluster = Get-GivenProperty $PSCmdlet @{ MaximumVirtualMachineMigrations = 'MaximumParallelMigrations' }
        Invoke-OnHyperV $PSCmdlet VMHost {
            param([object] $vmHost)
            if (-not (Confirm-Change $PSCmdlet $vmHost)) { return }
            Set-Configuration (Get-Origin $vmHost).Connection cluster $ofCluster
            Set-Configuration (Get-Origin $vmHost).Connection "node/$vmHost" $changes
            if ($ResourceMeteringSaveInterval) {
                Set-Record $vmHost VMHostSetting Metering @{ Interval = "$ResourceMeteringSaveInterval" }
            }
            if ($Passthru) { $vmHost }
        }
    }
}

foreach ($command in 'Enable-VMMigration', 'Disable-VMMigration') {
    Add-Command $command {
        # .SYNOPSIS
        # Turns VM migration on or off for a node.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Passthru,
            [pscredential[]] $Credential)
        process {
            $isOn = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnHyperV $PSCmdlet VMHost {
                param([object] $vmHost)
                if (Confirm-Change $PSCmdlet $vmHost) {
                    Set-Setting $vmHost EnableVirtualSystemMigration $isOn 'node/{0}'
                }
                if ($Passthru) { $vmHost }
            }
        }
    }
}

function Get-VMHostSupportedVersion {
    # .SYNOPSIS
    # Gets the VM configuration versions that a node supports.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName, [switch] $Default,
        [pscredential[]] $Credential)
    process {
        Invoke-OnHyperV $PSCmdlet VMHost {
            param([object] $vmHost)
            $usual = (Get-Row $vmHost).default_vm_version
            foreach ($version in $vmHost.SupportedVmVersions.Where({ -not $Default -or $_ -eq $usual })) {
                [pscustomobject] @{
                    PSTypeName = 'Failsim.VMHostSupportedVersion'; Name = "Configuration version $version"
                    Version = [version] $version; IsDefault = $version -eq $usual
                }
            }
        }
    }
}

function Get-VMHostNumaNode {
    # .SYNOPSIS
    # Gets the memory and the processors of a host's NUMA node. Every host has exactly one.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $system = Failsim\Get-CimInstance Win32_OperatingSystem -ComputerName $node.Name
            [pscustomobject] @{
                NodeId = 0; MemoryTotal = [long] ($system.TotalVisibleMemorySize / 1KB)
                MemoryAvailable = [long] ($system.FreePhysicalMemory / 1KB)
                ProcessorsAvailability = @(100) * (Get-Related $node VMHost).LogicalProcessorCount
                ComputerName = $node.Name
            }
        }
    }
}

function Get-VMHostNumaNodeStatus {
    # .SYNOPSIS
    # Gets the memory that each VM uses on its host's only NUMA node.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential, [ValidateSet(0)] [int] $Id)
    process {
        Invoke-OnHyperV $PSCmdlet VirtualMachine {
            param([object] $machine)
            if (-not $machine.MemoryAssigned) { return }
            [pscustomobject] @{
                NodeId = 0; MemoryUsed = [long] ($machine.MemoryAssigned / 1MB)
                VMId = $machine.Id; VMName = $machine.Name; ComputerName = $machine.ComputerName
            }
        }
    }
}

foreach ($command in 'Get-VMHostAssignableDevice', 'Get-VMHostPartitionableGpu', 'Get-VMRemoteFXPhysicalVideoAdapter',
    'Get-VMSan') {
    Add-Command $command {
        # .SYNOPSIS
        # Always returns nothing, because no node has hardware that it could pass to a guest.
        [CmdletBinding()]
        param([Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        Add-Asked empty $MyInvocation.MyCommand.Name
        Invoke-OnComputer $PSCmdlet { }
    }
}
