# Observed cases in which nodes lose each other: quorum, isolation and quarantine.

BeforeAll {
    function Add-OnlineRole([string] $Name, [string] $Node) {
        Invoke-Step group create $Name --owner $Node
        Invoke-Step resource add "$Name-engine" --group $Name
        Invoke-Step group online $Name
    }

    # Counts the events 1177 in the System log of a node, which must be reachable.
    function Measure-QuorumLoss([string] $Node) {
        @(Get-WinEvent -ComputerName $Node -LogName System | Where-Object Id -EQ 1177).Count
    }
}

# Source: MicrosoftDocs/SupportArticles-docs, troubleshooting of availability group failovers.
Context 'C27 Quorum loss' {
    BeforeAll {
        Start-Case --profile 2019 --nodes 3
        Invoke-Step fault inject isolate node-1 --for 5m
        Invoke-Step time run 30s
    }

    It 'reports the Cluster service as stopped' -Tag Behaviour {
        (Get-Service ClusSvc -ComputerName node-1).Status | Should -Be Stopped
    }
}

# Source: blog.workinghardinit.work, tag vm-compute-resiliency.
Context 'C28 A node with a VM on a CSV is isolated' -Tag Quick {
    BeforeAll {
        Start-Case --profile 2016 --nodes 3
        Add-RunningVM web node-2
        $null = New-VM files -ComputerName node-2 -MemoryStartupBytes 64MB -Path \\nas\vms -NoVHD
        $null = Add-ClusterVirtualMachineRole -VMName files
        Invoke-Step vm start files
        Invoke-Step fault inject isolate node-2 --for 2m
    }

    It 'shows the node as Isolated' -Tag Behaviour { Assert-Condition 'node(node-2).state == Isolated' -Within 15s }

    It 'pauses the VM, but not a VM on an SMB share' -Tag Behaviour {
        Invoke-Step time run 5s
        (Get-ClusterGroup web | Get-VM).State | Should -Be PausedCritical
        (Get-ClusterGroup files | Get-VM).State | Should -Be Running
    }

    It 'resumes the VM on the same node without a restart' -Tag Behaviour {
        Assert-Condition 'node(node-2).state == Up and vm(web).executing and vm(web).owner == node-2' -Within 2m
        Invoke-Step time run 5s
        $outage = @(Invoke-Failsim object list outage)
        $outage.vm | Should -Be web
        $outage.cause.name | Should -Be Storage
        $outage.restarted | Should -BeFalse
        $outage.duration_ms | Should -BeGreaterThan 105000
    }
}

# Source: joshthecoder.com, "Prevent Unexpected Failovers When Patching AGs".
Context 'C29 The standby of two nodes with a share loses its adapter and reboots' {
    BeforeAll {
        Start-Case --profile 2012R2 --nodes 2
        Invoke-Step quorum set --witness share
        Add-OnlineRole db node-1
        Invoke-Step fault inject isolate node-2 --for 15s
    }

    It 'lets the standby wait for missed heartbeats' -Tag Behaviour, Different {
        Invoke-Step time run 2s
        Assert-Condition 'not event(1135).occurred and node(node-1).state == Up'
    }

    It 'lets the active node drop the standby after 10 s' -Tag Behaviour {
        Invoke-Step time run 6s
        Assert-Condition 'node(node-2).state == Up'
        Assert-Condition 'node(node-2).state == Down' -Within 5s
    }

    It 'keeps quorum on the active node' -Tag Behaviour, Different {
        Assert-Condition 'node(node-1).quorum and not node(node-2).quorum'
    }

    It 'keeps the role online' -Tag Behaviour, Different {
        Invoke-Step time run 10s
        Invoke-Step node restart node-2
        Assert-Condition 'group(db).state == Online and group(db).owner == node-1'
    }
}

# Source: sqlcss/sqlcsi, a support case in .github/skills/cluster-review.
Context 'C30 The owner has no vote, and the site link fails three times' {
    BeforeAll {
        Start-Case --profile 2022 --nodes 2
        Invoke-Step property set node/node-2 NodeWeight 0
        Add-OnlineRole db node-2
        Invoke-Step property set group/db PossibleOwners node-2
        $outages = foreach ($round in 1..3) {
            Assert-Condition 'node(node-2).state == Up and group(db).state == Online' -Within 1m
            Invoke-Step fault inject isolate node-2 --for 40s
            Invoke-Step time run 30s
            @{ Status = Invoke-Failsim status; Role = "$((Get-ClusterGroup db).State)" }
        }
    }

    It 'takes quorum from the node without a vote each time' -Tag Behaviour {
        Invoke-Step time run 12s
        Measure-QuorumLoss node-2 | Should -Be 3
    }

    It 'keeps quorum on the other node' -Tag Behaviour {
        $outages.Status.leader | Should -Be node-1, node-1, node-1
        Measure-QuorumLoss node-1 | Should -Be 0
    }

    It 'quarantines the node the third time' -Tag Behaviour { Assert-Condition 'node(node-2).state == Quarantined' }

    It 'ends the quarantine after 7200 s' -Tag Behaviour {
        Invoke-Step time advance 7128s
        Invoke-Step time run 30s
        Assert-Condition 'node(node-2).state == Quarantined'
        Assert-Condition 'node(node-2).state == Up' -Within 30s
    }

    It 'takes the role offline during the isolation' -Tag Behaviour {
        $outages.Role | Should -Be Offline, Offline, Offline
    }
}

# Source: serverfault.com/questions/207724.
Context 'C32 The switches lose power for 15 minutes' {
    BeforeAll {
        Start-Case --profile 2012R2 --nodes 2
        Invoke-Step quorum set --witness share
        Add-RunningVM web node-1
        Add-RunningVM manual node-2
        Invoke-Step property set 'resource/Virtual Machine manual' RestartAction 0
        'node-1', 'node-2' | ForEach-Object { Invoke-Step fault inject isolate $_ --for 15m }
        Invoke-Step time run 16m
        $outage = Invoke-Failsim object list outage | Where-Object vm -EQ web
    }

    It 'stops the VMs' -Tag Behaviour { $outage.duration_ms | Should -BeGreaterThan 885000 }

    It 'terminates the VMs, which then follow their restart policy' -Tag Behaviour {
        $outage.restarted | Should -BeTrue
        Assert-Condition 'vm(web).executing and group(manual).state == Failed'
    }
}

# Source: Microsoft, iaas-sql-failover-cluster-network-thresholds.md.
Context 'C34 A short interruption with threshold 5' {
    BeforeAll {
        Start-Case --profile 2012R2 --nodes 3 --set SameSubnetThreshold=5
        Add-OnlineRole db node-1
        Invoke-Step fault inject isolate node-1 --for 8s
    }

    It 'takes quorum from the node that is cut off' -Tag Behaviour {
        Invoke-Step time run 15s
        Measure-QuorumLoss node-1 | Should -Be 1
    }

    It 'fails the role over' -Tag Behaviour {
        Assert-Condition 'group(db).owner != node-1 and group(db).state == Online' -Within 8s
    }

    It 'survives the interruption with a higher threshold' -Tag Behaviour {
        Assert-Condition 'node(node-1).state == Up' -Within 30s
        Invoke-Step property set cluster SameSubnetThreshold 20
        Invoke-Step group move db --to node-1
        Invoke-Step time run 2s
        Invoke-Step fault inject isolate node-1 --for 8s
        Invoke-Step time run 30s
        Assert-Condition 'group(db).owner == node-1 and group(db).state == Online'
    }
}
