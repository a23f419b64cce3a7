# Memory of the hosts, from Hyper-V and WMI.
foreach ($node in Get-ClusterNode node-1, node-2) {
    $session = New-CimSession -ComputerName $node.Name
    $system = Get-CimInstance Win32_OperatingSystem -CimSession $session
    $hyperV = Get-VMHost -CimSession $session
    $free = [math]::Round($system.FreePhysicalMemory / 1KB)
    "$($hyperV.ComputerName): $free of $($hyperV.MemoryCapacity / 1MB) MB free"
    Remove-CimSession $session
}

<# prints
node-1: 4064 of 4096 MB free
node-2: 4096 of 4096 MB free
#>
