# Maintenance of clusters with Storage Spaces Direct.

# Source: the runbooks of a four-node Azure Local lab, ws2025-azure-local-demo-quickref.md.
Context 'C16 A node with Storage Spaces Direct is drained and resumed' {
    BeforeAll {
        Start-Case --profile 2025 --nodes 4 --s2d
        Add-RunningVM web node-1
        $null = Suspend-ClusterNode node-1 -Drain -Wait
    }
    It 'shows the node as Paused' -Tag Behaviour { (Get-ClusterNode node-1).State | Should -Be Paused }
    It 'leaves no group on the node' -Tag Behaviour {
        Get-ClusterNode node-1 | Get-ClusterGroup | Should -BeNullOrEmpty
    }
    It 'keeps the VMs online elsewhere' -Tag Behaviour {
        Assert-Condition 'group(web).state == Online and vm(web).owner != node-1'
    }
    It 'keeps the pool healthy' -Tag Behaviour {
        (Get-StoragePool -IsPrimordial $false).HealthStatus | Should -Be Healthy
    }
    It 'shows a warning for the virtual disks' -Tag Behaviour { (Get-VirtualDisk).HealthStatus | Should -Be Warning }
    It 'begins with a suspended repair job at 0 %' -Tag Behaviour {
        $null = Resume-ClusterNode node-1
        Get-StorageJob | ForEach-Object { "$($_.Name) $($_.JobState) $($_.PercentComplete)" } |
            Should -Be 'Volume1-Repair Suspended 0'
        (Get-StorageJob -Name *Repair).Name | Should -Be Volume1-Repair
    }
    It 'is healthy again after 30 to 60 s' -Tag Behaviour {
        Invoke-Step time run 29s
        (Get-VirtualDisk).OperationalStatus, (Get-VirtualDisk | Get-StorageJob).JobState | Should -Be InService, Running
        Invoke-Step time run 30s
        (Get-VirtualDisk).HealthStatus | Should -Be Healthy
        Get-StorageJob | Should -BeNullOrEmpty
    }
}

# Source: the same runbooks, node01-retired-nvme-recovery.md. There a drive was dead, and here a node is.
Context 'C17 Maintenance begins while a virtual disk is degraded' {
    BeforeAll {
        Start-Case --profile 2025 --nodes 5 --s2d
        Invoke-Step node kill node-5
        Assert-Condition 'volume(Volume1).health == Degraded' -Within 1m
    }
    It 'refuses a drain' -Tag Behaviour {
        { Suspend-ClusterNode node-2 -Drain -ErrorAction Stop } |
            Should -Throw 'An error occurred pausing node*A clustered space is in a degraded condition*'
    }
    It 'refuses a forced drain' -Tag Behaviour {
        { Suspend-ClusterNode node-2 -Drain -ForceDrain -ErrorAction Stop } | Should -Throw '*degraded condition*'
    }
    It 'refuses storage maintenance' -Tag Behaviour {
        { Get-StorageScaleUnit node-2 | Enable-StorageMaintenanceMode -ErrorAction Stop } |
            Should -Throw 'Currently unsafe to perform the operation*'
    }
    It 'stops the Cluster service' -Tag Behaviour { (Stop-ClusterNode node-2).State | Should -Be Down }
}

# Source: halvantic/hyperv-control-plane, agent/hyperv/powershell_cluster.go.
Context 'C18 A drain takes the disks of the node out of service' {
    BeforeAll {
        Start-Case --profile 2025 --s2d
        function Get-DiskStatus {
            Get-StorageScaleUnit node-2 | Get-PhysicalDisk |
                ForEach-Object { "$($_.OperationalStatus), $($_.HealthStatus)" } | Select-Object -Unique
        }
    }
    It 'puts the disks into maintenance mode' -Tag Behaviour {
        $null = Suspend-ClusterNode node-2 -Drain -Wait
        Get-DiskStatus | Should -Be 'In Maintenance Mode, Warning'
    }
    It 'returns the disks to service with the node' -Tag Behaviour {
        $null = Resume-ClusterNode node-2
        Get-DiskStatus | Should -Be 'OK, Healthy'
    }
}
