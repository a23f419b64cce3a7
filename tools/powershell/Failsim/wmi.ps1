# The classes of WMI that scripts read.

# The objects of a kind as WMI has them: states are numbers, other objects their names.
function Get-FlatObject([object] $Node, [string] $Kind) {
    foreach ($object in Get-ClusterObject (Get-Origin $Node).Connection $Kind) {
        $fields = [ordered] @{ Name = $object.Name }
        foreach ($property in $object.PSObject.Properties) {
            $value = $property.Value
            $fields[$property.Name] = $value -is [enum] ? [int] $value : (Get-Origin $value) ? $value.Name : $value
        }
        $fields
    }
}

# Each gives the instances that a node has.
$Classes = @{
    'root/mscluster/MSCluster_Cluster'           = { Get-FlatObject $args[0] Cluster }
    'root/mscluster/MSCluster_Node'              = { Get-FlatObject $args[0] ClusterNode }
    'root/mscluster/MSCluster_ResourceGroup'     = { Get-FlatObject $args[0] ClusterGroup }
    'root/mscluster/MSCluster_Resource'          = { Get-FlatObject $args[0] ClusterResource }
    'root/mscluster/MSCluster_Network'           = { Get-FlatObject $args[0] ClusterNetwork }
    'root/mscluster/MSCluster_NetworkInterface'  = { Get-FlatObject $args[0] ClusterNetworkInterface }
    'root/virtualization/v2/Msvm_ComputerSystem' = {
        foreach ($vm in Get-Related $args[0] VirtualMachine) {
            [ordered] @{
                Name = (Get-Row $vm).vm_id; ElementName = $vm.Name; Caption = 'Virtual Machine'; EnabledState = [int] $vm.State
            }
        }
    }
    'root/cimv2/Win32_ComputerSystem'            = {
        $row = Get-Row $args[0]
        [ordered] @{ Name = $row.name; DNSHostName = $row.name; TotalPhysicalMemory = $row.memory_bytes }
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
            $read = $Classes["$($Namespace.Replace('\', '/'))/$ClassName"]
            if (-not $read) {
                throw (New-Lack class $ClassName "The class $ClassName of $Namespace is not simulated.")
            }
            $terms = if ($Filter) { ConvertFrom-Condition $Filter }
            foreach ($instance in & $read $node) {
                if (-not (Test-Condition $instance $terms)) { continue }
                $shown = [ordered] @{}
                foreach ($name in '*' -in $Property ? $instance.Keys : $Property) { $shown[$name] = Get-Field $instance $name }
                $shown.PSComputerName = $node.Name
                [pscustomobject] $shown
            }
        }
    }
}

Set-Alias gwmi Get-WmiObject -WhatIf:$false
if (-not $IsWindows) { Set-Alias gcim Get-CimInstance -WhatIf:$false }
