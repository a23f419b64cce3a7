# What scripts see with the times of Windows. The clock is paused, so time passes only while a command waits.
Describe 'A cluster with the times of Windows' {
    BeforeAll {
        $ErrorActionPreference = 'Stop'
        $env:FAILSIM_CLUSTER = 'realistic'
        failsim --output json up --on virtual --detach --profile 2025 --set DynamicQuorum=0 | Out-Null
        Invoke-Failsim time pause | Out-Null
        function Wait-Condition([string] $Condition) { Invoke-Failsim wait $Condition --timeout 10m | Out-Null }
    }
    AfterEach {
        Invoke-Failsim reset | Out-Null
        (Get-Cluster -Name realistic).Description = 'A write ends the cached reads.'
    }
    AfterAll {
        Invoke-Failsim down --purge | Out-Null
        $env:FAILSIM_CLUSTER = 'lab'
    }

    It 'updates the next node of Storage Spaces Direct only after the repair' {
        Enable-ClusterS2D
        $null = Invoke-Failsim property set cluster S2DRepairTime 3
        $null = Invoke-Failsim property set cluster RebootTime 0
        $null = New-Volume -FriendlyName cold -Size 2GB -ResiliencySettingName Parity
        (Get-VirtualDisk cold).ForEach({ $_.PhysicalDiskRedundancy, $_.FootprintOnPool }) | Should -Be 1, 3GB
        $null = Invoke-Failsim property set cluster AvailableUpdates KB1
        (Invoke-CauRun -Force -MaxRetriesPerNode 0).Status | Should -Be Succeeded, Succeeded, Succeeded
        Get-HealthFault | Should -BeNullOrEmpty
        $null = Suspend-ClusterNode node-1 -Drain -Wait
        (Get-HealthFault).FaultType -like '*.VirtualDisks.NeedsRepair' | Should -HaveCount 2
        Get-StorageScaleUnit node-2 | Enable-StorageMaintenanceMode -ValidateVirtualDisksHealthy $false
        (Get-VirtualDisk).OperationalStatus | Should -Be Degraded, Detached
    }

    It 'lets an updating run wait for the failback, whose memory the next drain needs' {
        Invoke-Failsim property set cluster RebootTime 0
        foreach ($number in 1..3) { Invoke-Failsim node set "node-$number" --memory 8GiB }
        foreach ($number in 1..2) {
            Invoke-Failsim vm create "vm$number" --modelled --memory 5GiB --owner "node-$number" --start
        }
        (Invoke-CauRun -Force -MaxRetriesPerNode 0).Status | Should -Be Succeeded, Succeeded, Succeeded
        (Get-ClusterGroup vm1, vm2).OwnerNode.Name | Should -Be node-1, node-2
    }

    It 'leaves a new VM out of the cluster' {
        $vm = New-VM web -MemoryStartupBytes 64MB | Start-VM -Passthru
        $vm.IsClustered | Should -BeFalse
        Add-ClusterVirtualMachineRole -VMName web | Out-Null
        $vm.IsClustered | Should -BeTrue
    }

    It 'answers ping, then WinRM, and joins last' {
        $session = New-PSSession node-2
        Restart-Computer node-2 -Force
        (Get-ClusterNode node-2).State | Should -Be Up
        @(Get-WinEvent -ComputerName node-2 -FilterHashtable @{ LogName = 'System'; Id = 1074 }).Count | Should -Be 1
        Wait-Condition 'node(node-2).computer == Booting'
        Test-Connection node-2 -Quiet | Should -BeFalse
        Wait-Condition 'node(node-2).pings'
        Test-Connection node-2 -Quiet | Should -BeTrue
        { Invoke-Command node-2 { 1 } -ErrorAction Stop } | Should -Throw '*is booting*'
        Wait-Condition 'node(node-2).computer == On'
        (Get-Service ClusSvc -ComputerName node-2).Status | Should -Be Stopped
        { Invoke-Command $session { 1 } -ErrorAction Stop } | Should -Throw '*not open*'
        Wait-Condition 'node(node-2).state == Joining'
        (Get-ClusterNode node-2).State | Should -Be Joining
    }

    It 'restarts several computers at once, even if that ends the quorum' {
        Restart-Computer node-2, node-3 -Force -Wait
        Test-WSMan node-3 | Should -Not -BeNullOrEmpty
        { Get-ClusterNode -ErrorAction Stop } | Should -Throw -ErrorId 'ClusterEndpointNotRegistered*'
    }

    It 'times out on a computer that does not return' {
        Invoke-Failsim fault inject reboot-hang node-2 --for 1h | Out-Null
        { Restart-Computer node-2 -Force -Wait -Timeout 300 -ErrorAction Stop } |
            Should -Throw -ErrorId 'RestartComputerTimeout*'
        { Start-ClusterNode node-2 -ErrorAction Stop } | Should -Throw '*does not answer*'
    }

    It 'stops only the service' {
        $booted = (Get-CimInstance Win32_OperatingSystem -ComputerName node-3).LastBootUpTime
        (Stop-ClusterNode node-3).State | Should -Be Down
        { Invoke-Command node-3 { Get-ClusterNode } -ErrorAction Stop } |
            Should -Throw -ErrorId 'ClusterEndpointNotRegistered*'
        @(Invoke-Command node-3 { Get-ClusterNode -Cluster realistic }).Count | Should -Be 3
        { Get-CimInstance MSCluster_Node -Namespace root/mscluster -ComputerName node-3 -ErrorAction Stop } |
            Should -Throw '*not running*'
        { Stop-ClusterNode node-2 -ErrorAction Stop } | Should -Throw '*quorum*'
        (Start-ClusterNode node-3).State | Should -Be Joining
        Wait-Condition 'node(node-3).state == Up'
        Stop-Cluster -Force
        (Get-Service ClusSvc -ComputerName node-3).Status | Should -Be Stopped
        Start-Cluster | Out-Null
        (Get-CimInstance Win32_OperatingSystem -ComputerName node-3).LastBootUpTime | Should -Be $booted
    }

    It 'obeys the start mode of the service after a restart' {
        Set-Service ClusSvc -StartupType Manual -ComputerName node-2
        Restart-Computer node-2 -Force -Wait
        Invoke-Failsim time run 2m | Out-Null
        (Get-ClusterNode node-2).State | Should -Be Down
        Invoke-Command node-2 { Start-Service ClusSvc }
        Wait-Condition 'node(node-2).state == Up'
    }
}
