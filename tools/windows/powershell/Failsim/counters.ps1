# Performance counters. Each is computed from a WMI class or from the VMs of the node. No processor time is modelled.

function Get-SystemInstance([object] $Node, [string] $Class) { Invoke-Wql $Node root/cimv2 "SELECT * FROM $Class" }
function Get-DiskCounter([object] $Node) { Get-SystemInstance $Node Win32_PerfFormattedData_PerfDisk_PhysicalDisk }
function Get-RunningVm([object] $Node) { @(Get-Related $Node VirtualMachine).Where({ $_.MemoryAssigned }) }

# Each block returns the value for a node, or a table of values by instance.
$Counters = [ordered] @{
    'Memory\Available Bytes' = {
        param([object] $node)
        (Get-SystemInstance $node Win32_OperatingSystem).FreePhysicalMemory * 1KB
    }
    'Memory\Available MBytes' = {
        param([object] $node)
        [math]::Floor((Get-SystemInstance $node Win32_OperatingSystem).FreePhysicalMemory / 1KB)
    }
    'Memory\Committed Bytes' = {
        param([object] $node)
        (Get-SystemInstance $node Win32_ComputerSystem).TotalPhysicalMemory -
            (& $Counters['Memory\Available Bytes'] $node)
    }
    'Memory\% Committed Bytes In Use' = {
        param([object] $node)
        100 * (& $Counters['Memory\Committed Bytes'] $node) /
            (Get-SystemInstance $node Win32_ComputerSystem).TotalPhysicalMemory
    }
    'System\System Up Time' = {
        param([object] $node)
        ((Get-NodeTime $node).LocalDateTime -
            (Get-SystemInstance $node Win32_OperatingSystem).LastBootUpTime).TotalSeconds
    }
    'Processor\% Processor Time' = {
        param([object] $node)
        @{ _Total = (Get-SystemInstance $node Win32_Processor).LoadPercentage }
    }
    'PhysicalDisk\% Idle Time' = {
        param([object] $node)
        Get-DiskCounter $node | ForEach-Object { @{ $_.Name = $_.PercentIdleTime } }
    }
    'LogicalDisk\% Free Space' = {
        param([object] $node)
        Get-SystemInstance $node Win32_LogicalDisk | ForEach-Object { @{ $_.DeviceID = 100 * $_.FreeSpace / $_.Size } }
    }
    'Hyper-V Hypervisor\Logical Processors' = {
        param([object] $node)
        (Get-SystemInstance $node Win32_Processor).NumberOfLogicalProcessors
    }
    'Hyper-V Hypervisor\Virtual Processors' = {
        param([object] $node)
        (Get-RunningVm $node | Measure-Object ProcessorCount -Sum)?.Sum ?? 0
    }
    'Hyper-V Dynamic Memory Balancer\Available Memory' = {
        param([object] $node)
        @{ 'System Balancer' = & $Counters['Memory\Available MBytes'] $node }
    }
    'Hyper-V Dynamic Memory VM\Physical Memory' = {
        param([object] $node)
        Get-RunningVm $node | ForEach-Object { @{ $_.Name = $_.MemoryAssigned / 1MB } }
    }
    'Hyper-V Virtual Machine Health Summary\Health Ok' = {
        param([object] $node)
        @(Get-Registered $node VirtualMachine).Where({ $_.State -notlike '*Critical' }).Count
    }
    'Hyper-V Virtual Machine Health Summary\Health Critical' = {
        param([object] $node)
        @(Get-Related $node VirtualMachine).Where({ $_.State -like '*Critical' }).Count
    }
}
foreach ($name in 'Average', 'Current') {
    $Counters["Hyper-V Dynamic Memory VM\$name Pressure"] = {
        param([object] $node)
        Get-RunningVm $node | ForEach-Object { @{ $_.Name = 100 * $_.MemoryDemand / $_.MemoryAssigned } }
    }
}

# No I/O or paging is modelled either, so these counters are 0 for each instance of their set.
$DiskCounters = 'Current Disk Queue Length', 'Avg. Disk Queue Length', 'Avg. Disk Read Queue Length',
    'Avg. Disk Write Queue Length', 'Disk Reads/sec', 'Disk Writes/sec', 'Disk Transfers/sec', 'Disk Read Bytes/sec',
    'Disk Write Bytes/sec', 'Disk Bytes/sec', 'Avg. Disk sec/Read', 'Avg. Disk sec/Write', 'Avg. Disk sec/Transfer',
    'Avg. Disk Bytes/Read', 'Avg. Disk Bytes/Write', 'Avg. Disk Bytes/Transfer', '% Disk Time', '% Disk Read Time',
    '% Disk Write Time', 'Split IO/Sec'
$RunTimes = '% Guest Run Time', '% Hypervisor Run Time', '% Total Run Time'
$ProcessorTimes = '% Privileged Time', '% User Time', '% Interrupt Time', '% DPC Time'
$IdleSets = @{
    PhysicalDisk = $DiskCounters, {
        param([object] $node)
        Get-DiskCounter $node | ForEach-Object { @{ $_.Name = 0 } }
    }
    LogicalDisk  = $DiskCounters, { @{ 'C:' = 0 }; @{ _Total = 0 } }
    'Cluster CSV File System' = ('Reads/sec', 'Writes/sec', 'Read Bytes/sec', 'Write Bytes/sec', 'Read Latency',
        'Write Latency', 'Read Queue Length', 'Write Queue Length'),
        {
            param([object] $node)
            Get-SystemInstance $node Win32_PerfFormattedData_CsvFsPerfProvider_ClusterCSVFileSystem |
                ForEach-Object { @{ $_.Name = 0 } }
        }
    'Network Interface' = ('Bytes Total/sec', 'Bytes Sent/sec', 'Bytes Received/sec', 'Output Queue Length',
        'Packets Received Errors', 'Packets Outbound Errors'),
        {
            param([object] $node)
            Get-SystemInstance $node Win32_NetworkAdapter | Where-Object PhysicalAdapter |
                ForEach-Object { @{ $_.Name = 0 } }
        }
    'Hyper-V Hypervisor Logical Processor' = $RunTimes, { @{ _Total = 0 } }
    'Hyper-V Hypervisor Root Virtual Processor' = $RunTimes, { @{ _Total = 0 } }
    'Hyper-V Virtual Network Adapter' = ('Bytes/sec', 'Bytes Sent/sec', 'Bytes Received/sec'),
        {
            param([object] $node)
            foreach ($vm in Get-RunningVm $node) {
                foreach ($adapter in $vm.NetworkAdapters) { @{ "${vm}_$($adapter.Name)" = 0 } }
            }
        }
    'Hyper-V Virtual Storage Device' = ('Read Bytes/sec', 'Write Bytes/sec', 'Read Operations/Sec',
        'Write Operations/Sec', 'Read Count', 'Write Count', 'Error Count', 'Queue Length', 'Latency', 'Throughput',
        'Normalized Throughput'),
        {
            param([object] $node)
            foreach ($vm in Get-RunningVm $node) {
                foreach ($drive in $vm.HardDrives) { @{ $drive.Path.Replace('\', '-') = 0 } }
            }
        }
    'Hyper-V Virtual Switch' = ('Bytes/sec', 'Bytes Sent/sec', 'Bytes Received/sec', 'Packets/sec',
        'Dropped Packets Incoming/sec', 'Dropped Packets Outgoing/sec'),
        {
            param([object] $node)
            Get-Related $node VMSwitch | ForEach-Object { @{ $_.Name = 0 } }
        }
    Processor = $ProcessorTimes, { @{ _Total = 0 } }
    'Processor Information' = ($ProcessorTimes + '% Processor Time'), { @{ _Total = 0 } }
    System = 'Processor Queue Length', { 0 }
    Memory = ('Pages/sec', 'Page Faults/sec'), { 0 }
    'Paging File' = '% Usage', { @{ _Total = 0 } }
    'Hyper-V Hypervisor Virtual Processor' = $RunTimes,
        {
            param([object] $node)
            foreach ($vm in Get-RunningVm $node) {
                foreach ($index in 0..($vm.ProcessorCount - 1)) { @{ "${vm}:Hv VP $index" = 0 } }
            }
            @{ _Total = 0 }
        }
}
foreach ($set in $IdleSets.Keys) {
    foreach ($name in $IdleSets[$set][0]) { $Counters["$set\$name"] = $IdleSets[$set][1] }
}

function Read-Counter([object] $Node, [string] $Path) {
    $parts = [regex]::Match($Path, '^(?:\\\\([^\\]+))?\\([^\\(]+)(?:\((.*)\))?\\(.+)$').Groups.Value
    $names = $parts.Count -gt 1 ? $Counters.Keys -like "$($parts[2])\$($parts[4])" : @()
    if (-not $names) { throw (New-Lack counter $Path "The counter '$Path' is not simulated.") }
    if ($parts[1]) { $Node = Find-Computer $parts[1] }
    foreach ($name in $names) {
        $set, $counter = $name.Split('\')
        foreach ($result in & $Counters[$name] $Node) {
            $instance, $value = $result -is [hashtable] ? (@($result.Keys)[0], @($result.Values)[0]) : ('', $result)
            if ($instance -and $instance -notlike $parts[3]) { continue }
            [pscustomobject] @{
                Path = "\\$Node\$set$($instance ? "($instance)" : '')\$counter".ToLowerInvariant()
                InstanceName = $instance.ToLowerInvariant(); CookedValue = [double] $value
                Timestamp = (Get-NodeTime $Node).LocalDateTime
            }
        }
    }
}

function Get-CounterSet([object] $Node, [string] $Pattern) {
    $sets = $Counters.Keys | Group-Object { $_.Split('\')[0] } | Where-Object Name -Like $Pattern
    if (-not $sets) { throw (New-Lack counter $Pattern "No set of counters that matches '$Pattern' is simulated.") }
    foreach ($set in $sets) {
        $values = @(& $Counters[$set.Group[0]] $Node)
        $hasInstances = -not $values -or $values[0] -is [hashtable]
        $paths = @($set.Group.ForEach({ '\' + $_.Replace('\', $hasInstances ? '(*)\' : '\') }))
        [pscustomobject] @{
            CounterSetName = $set.Name; MachineName = $Node.Name
            CounterSetType = $hasInstances ? 'MultiInstance' : 'SingleInstance'; Paths = $paths; Counter = $paths
            PathsWithInstances = @(if ($hasInstances) {
                    foreach ($value in $values) {
                        foreach ($path in $paths) { $path.Replace('(*)', "($($value.Keys))") }
                    }
                })
        }
    }
}

function Get-Counter {
    # .SYNOPSIS
    # Gets performance counters, which are computed from the cluster's state. The counters of processor time and I/O are
    # always 0.
    [CmdletBinding(DefaultParameterSetName = 'Read')]
    param([Parameter(Mandatory, ParameterSetName = 'Read', Position = 0, ValueFromPipeline,
            ValueFromPipelineByPropertyName)] [string[]] $Counter,
        [Parameter(Mandatory, ParameterSetName = 'List')] [string[]] $ListSet, [Alias('Cn')] [psobject[]] $ComputerName,
        [ValidateRange('Positive')] [int] $SampleInterval = 1, [ValidateRange('Positive')] [long] $MaxSamples = 1)
    process {
        if ($ListSet) {
            return Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                foreach ($pattern in $ListSet) { Get-CounterSet $node $pattern }
            }
        }
        for ($sample = 0; $sample -lt $MaxSamples; $sample++) {
            if ($sample) { Start-Sleep $SampleInterval }
            $samples = @(Invoke-OnComputer $PSCmdlet {
                    param([object] $node)
                    foreach ($path in $Counter) { Read-Counter $node $path }
                })
            if (-not $samples) { return }
            $readings = -join $samples.ForEach({ "$($_.Path) :`n$($_.CookedValue)`n`n" })
            [pscustomobject] @{ Timestamp = $samples[0].Timestamp; CounterSamples = $samples; Readings = $readings }
        }
    }
}
