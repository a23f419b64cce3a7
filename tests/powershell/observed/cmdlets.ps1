# What cmdlets do to roles, VMs and nodes, and what they return.

# Source: MicrosoftDocs/windows-powershell-docs, the examples in winserver2016-ps/FailoverClusters.
Context 'C12 The cmdlets return their object' {
    BeforeAll {
        Start-Case --profile 2016
        Add-RunningVM web node-1
    }
    It 'returns a moved role as Online on the target' -Tag Behaviour {
        Move-ClusterVirtualMachineRole web -Node node-2 | Format-Role | Should -Be 'web node-2 Online'
    }
    It 'returns the role as Online on the source after a cancel' -Tag Behaviour {
        Invoke-Step migrate web --to node-3 --bandwidth 1MiB/s --no-wait
        Move-ClusterVirtualMachineRole web -Cancel | Format-Role | Should -Be 'web node-2 Online'
    }
    It 'returns a drained node as Paused' -Tag Behaviour {
        (Suspend-ClusterNode node-2 -Drain).State | Should -Be Paused
    }
    It 'returns a stopped node as Down' -Tag Behaviour { (Stop-ClusterNode node-3).State | Should -Be Down }
    It 'returns a started node as Joining' -Tag Behaviour {
        (Start-ClusterNode node-3).State | Should -Be Joining
        Assert-Condition 'node(node-3).state == Up' -Within 1m
    }
    It 'returns a resource as Failed from Test-ClusterResourceFailure' -Tag Behaviour {
        (Test-ClusterResourceFailure 'Cluster IP Address').State | Should -Be Failed
    }
}

# Source: MicrosoftDocs/windowsserverdocs, the known issues of Storage Replica.
Context 'C19 A role is moved to a node that is no possible owner' {
    It 'is refused' -Tag Behaviour {
        Start-Case --profile 2016
        Invoke-Step group create files --owner node-1
        Invoke-Step resource add share --group files
        Set-ClusterOwnerNode -Resource share -Owners node-1, node-3
        { Move-ClusterGroup files -Node node-2 } | Should -Throw '*possible owner*'
        Assert-Condition 'group(files).owner == node-1'
    }
}

# Source: issue 195 of dpaulson45/HealthChecker.
Context 'C21 The Cluster service does not run on this computer' {
    It 'fails although the cluster runs on other computers' -Tag Behaviour {
        Start-Case --profile 2019
        Invoke-Step node stop node-3 --service
        { Invoke-Command node-3 { Get-ClusterNode } } | Should -Throw -ErrorId 'ClusterEndpointNotRegistered*'
        Assert-Condition cluster.quorum
    }
}

# Source: jmaughmer/foreman_hyperv, docs/RUNBOOK.md.
Context 'C22 Roles are looked up and removed' {
    BeforeAll {
        Start-Case --profile 2025
        Add-RunningVM web node-1
    }
    It 'accepts a -VMId of zeros' -Tag Behaviour { { Get-ClusterGroup -VMId ([guid]::Empty) } | Should -Not -Throw }
    It 'asks for -RemoveResources despite -Force' -Tag Behaviour {
        { Remove-ClusterGroup web -Force } | Should -Throw '*-RemoveResources*'
    }
}

# Source: halvantic/hyperv-control-plane, agent/hyperv/quarantine_test.go.
Context 'C25 A node is quarantined' {
    BeforeAll {
        Start-Case --profile 2025
        foreach ($loss in 1..3) {
            Invoke-Step fault inject isolate node-3 --for 30s
            Invoke-Step time run 1m
        }
        Assert-Condition 'not node(node-3).status has Isolated' -Within 5m
    }
    It 'has the state Down' -Tag Behaviour { (Get-ClusterNode node-3).State | Should -Be Down }
    It 'has the status Quarantined' -Tag Behaviour {
        (Get-ClusterNode node-3).StatusInformation | Should -Be Quarantined
    }
    It 'is not yet Up when -ClearQuarantine returns' -Tag Behaviour {
        (Start-ClusterNode node-3 -ClearQuarantine).State | Should -Be Joining
    }
    It 'is readmitted after that' -Tag Behaviour { Assert-Condition 'node(node-3).state == Up' -Within 1m }
}

# Sources: halvantic/hyperv-control-plane, agent/hyperv/clusterstop_test.go, and EXPRESSCLUSTER/Hyper-V,
# LiveMigration/Testing.md.
Context 'C36 The role of a VM is stopped' {
    BeforeAll {
        Start-Case --profile 2019
        Add-RunningVM web node-1
    }
    BeforeEach { Start-ClusterGroup web }
    It 'still lists the VM while only its own resource is offline' -Tag Behaviour {
        (Stop-ClusterResource 'Virtual Machine web').State | Should -Be Offline
        (Get-VM web).State | Should -Be Saved
    }
    It 'has the VM on no node after Stop-ClusterGroup' -Tag Behaviour {
        Stop-ClusterGroup web
        (Get-ClusterResource 'Virtual Machine Configuration web').State | Should -Be Offline
        Get-VM -ComputerName node-1, node-2, node-3 | Should -BeNullOrEmpty
        (Get-CimInstance Msvm_ComputerSystem -Namespace root/virtualization/v2).ElementName | Should -Be node-1
    }
    It 'hides the VM while the configuration resource is stopped' -Tag Behaviour {
        $vm = Get-VM web
        (Stop-ClusterResource 'Virtual Machine Configuration web').State | Should -Be Offline
        { Set-VM web -Notes patched } | Should -Throw '*unable to find*'
        { $vm | Start-VM } | Should -Throw '*configuration resource is offline*'
        (Start-ClusterResource 'Virtual Machine Configuration web').State | Should -Be Online
        (Get-VM web).State | Should -Be Saved
    }
}

# Source: ws2025-azure-local-demo-quickref.md, a published runbook of a four-node Azure Local lab. That VM was started
# through Azure.
Context 'C37 A clustered VM is started on a full node' {
    It 'fails for lack of memory, although another node has enough' -Tag Behaviour {
        Start-Case --profile 2025 --node-memory 8GiB
        Add-RunningVM db node-1 5GiB
        Invoke-Step vm create web --modelled --memory 5GiB --owner node-1
        { Start-VM web } | Should -Throw '*memory*'
        Get-ClusterGroup web | Format-Role | Should -Be 'web node-1 Offline'
    }
}
