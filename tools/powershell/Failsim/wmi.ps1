# The classes of WMI that scripts read.

# An object as WMI has it: states are numbers, other objects their names.
function ConvertTo-Flat([object] $Object) {
    $fields = [ordered] @{ Name = $Object.Name }
    foreach ($property in $Object.PSObject.Properties) {
        $value = $property.Value
        $fields[$property.Name] = $value -is [enum] ? [int] $value : (Get-Origin $value) ? $value.Name : $value
    }
    $fields
}

# MSCluster_NAME -> the kind of its objects.
$ClusterClasses = [ordered] @{
    Cluster = 'Cluster'; Node = 'ClusterNode'; ResourceGroup = 'ClusterGroup'; Resource = 'ClusterResource'
    Network = 'ClusterNetwork'; NetworkInterface = 'ClusterNetworkInterface'
}

# Each gives the instances that a node has.
$Classes = @{
    'root/virtualization/v2/Msvm_ComputerSystem' = {
        foreach ($vm in Get-Related $args[0] VirtualMachine) {
            [ordered] @{
                Name = (Get-Row $vm).vm_id; ElementName = $vm.Name; Caption = 'Virtual Machine'; EnabledState = [int] $vm.State
            }
        }
    }
    'root/cimv2/Win32_ComputerSystem'            = {
        $row = Get-Row $args[0]
        [ordered] @{
            Name = $row.name; DNSHostName = $row.name; Domain = $Constants.Domain; TotalPhysicalMemory = $row.memory_bytes
            NumberOfProcessors = 1; NumberOfLogicalProcessors = $Constants.Processors
        }
    }
    'root/cimv2/Win32_Processor'                 = {
        [ordered] @{
            DeviceID = 'CPU0'; Name = "Simulated x86-64-v$($args[0].ProcessorProfile)"; SystemName = $args[0].Name
            NumberOfCores = $Constants.Processors; NumberOfLogicalProcessors = $Constants.Processors; LoadPercentage = 0
        }
    }
    'root/cimv2/Win32_LogicalDisk'               = {
        [ordered] @{
            DeviceID = 'C:'; Name = 'C:'; DriveType = 3; FileSystem = 'NTFS'; VolumeName = 'System'
            SystemName = $args[0].Name; Size = [uint64] 128GB; FreeSpace = [uint64] 96GB
        }
    }
    'root/cimv2/Win32_OperatingSystem'           = {
        $row = Get-Row $args[0]
        [ordered] @{
            CSName                 = $row.name
            TotalVisibleMemorySize = $row.memory_bytes -shr 10
            FreePhysicalMemory     = ($row.memory_bytes - $row.memory_in_use_bytes) -shr 10
        }
    }
    'root/cimv2/Win32_Service'                   = {
        $service = Find-Service $args[0] *
        [ordered] @{ Name = $service.Name; DisplayName = $service.DisplayName; State = "$($service.Status)" }
    }
}

# Instance -> { Node, Class, Name } of those of MSCluster, for their associations.
$Sources = [Runtime.CompilerServices.ConditionalWeakTable[object, hashtable]]::new()

function New-Instance([object] $Node, [string] $Class, [Collections.IDictionary] $Fields, [string[]] $Property = '*') {
    $shown = [ordered] @{}
    foreach ($name in '*' -in $Property ? $Fields.Keys : $Property) { $shown[$name] = Get-Field $Fields $name }
    $shown.PSComputerName = $Node.Name
    $instance = [pscustomobject] $shown
    if ($Class -like 'MSCluster_*') { $Sources.Add($instance, @{ Node = $Node; Class = $Class.Split('_')[1]; Name = $Fields.Name }) }
    $instance
}

foreach ($command in 'Get-CimInstance', 'Get-WmiObject') {
    Add-Command $command {
        [CmdletBinding(DefaultParameterSetName = 'Class')]
        param([Parameter(Mandatory, ParameterSetName = 'Class', Position = 0)] [Alias('Class')] [string] $ClassName,
            [Parameter(ParameterSetName = 'Class')] [string] $Filter,
            [Parameter(ParameterSetName = 'Class')] [string[]] $Property = '*',
            [Parameter(Mandatory, ParameterSetName = 'Query')] [string] $Query,
            [string] $Namespace = 'root/cimv2', [Alias('CimSession')] [psobject[]] $ComputerName)
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            if ($Query) {
                if ($Query -notmatch '(?s)^\s*select\s+(.+?)\s+from\s+(\w+)(?:\s+where\s+(.+))?\s*$') {
                    throw (New-Refusal InvalidQuery InvalidArgument "Only SELECT queries are simulated, not: $Query")
                }
                $Property, $ClassName, $Filter = $Matches[1].Split(',').Trim(), $Matches[2], $Matches[3]
            }
            $path = "$($Namespace.Replace('\', '/'))/$ClassName"
            $kind = $ClusterClasses[$path -replace '^root/mscluster/MSCluster_']
            $read = $Classes[$path]
            if ($kind) { $read = { foreach ($object in Get-ClusterObject (Get-Origin $args[0]).Connection $kind) { ConvertTo-Flat $object } } }
            if (-not $read) {
                throw (New-Lack class $ClassName "The class $ClassName of $Namespace is not simulated.")
            }
            $terms = if ($Filter) { ConvertFrom-Condition $Filter }
            foreach ($instance in & $read $node) {
                if (Test-Condition $instance $terms) { New-Instance $node $ClassName $instance $Property }
            }
        }
    }
}

Set-Alias gwmi Get-WmiObject -WhatIf:$false
if (-not $IsWindows) { Set-Alias gcim Get-CimInstance -WhatIf:$false }
