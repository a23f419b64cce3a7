# Live migrations and drains. KB 4558514 is troubleshoot-live-migration-issues.md in MicrosoftDocs/SupportArticles-docs.

# Source: KB 4558514.
Context 'C01 The target of a live migration lacks the switch' {
    BeforeAll {
        Start-Case --profile 2016
        Add-RunningVM web node-1
        New-VMSwitch Lab -SwitchType Private
        Connect-VMNetworkAdapter -VMName web -SwitchName Lab
    }
    It 'fails, and leaves the VM on the source' -Tag Behaviour { Assert-FailedMigration web '*switch*' }
    It 'starts, and fails below 10 percent' -Tag Behaviour {
        Assert-Condition 'vm(web).migration_state == Failure and vm(web).migration_progress < 10'
    }
}

# Source: KB 4558514.
Context 'C02 The target of a live migration lacks memory' {
    BeforeAll {
        Start-Case --profile 2016 --node-memory 8GiB
        Add-RunningVM web node-1 5GiB
        Add-RunningVM db node-2 5GiB
    }
    It 'fails, and leaves the VM on the source' -Tag Behaviour { Assert-FailedMigration web '*memory*' }
    It 'starts, and fails below 10 percent' -Tag Behaviour {
        Assert-Condition 'vm(web).migration_state == Failure and vm(web).migration_progress < 10'
    }
}

# Sources: KB 4558514, and issue 101 of Azure/aksArc.
Context 'C03 The target of a live migration has older processors' {
    BeforeAll {
        Start-Case --profile 2016
        Add-RunningVM web node-1
        Invoke-Step property set vm/web ProcessorProfile 4
        Invoke-Step property set node/node-2 ProcessorProfile 2
    }
    It 'fails, and leaves the VM on the source' -Tag Behaviour { Assert-FailedMigration web '*processor*' }
    It 'succeeds in processor compatibility mode' -Tag Behaviour {
        Stop-VM web -TurnOff
        Set-VMProcessor web -CompatibilityForMigrationEnabled $true
        Start-VM web
        Move-ClusterVirtualMachineRole web -Node node-2 | Format-Role | Should -Be 'web node-2 Online'
    }
}

# Source: KB 4558514.
Context 'C04 A live migration has no connection to its target' {
    It 'fails, and leaves the VM on the source' -Tag Behaviour {
        Start-Case --profile 2016
        Add-RunningVM web node-1
        Invoke-Step fault inject link-cut 'node-1<->node-2' class=data --for 1h
        Assert-FailedMigration web '*connect*'
    }
}

# Source: halvantic/hyperv-control-plane, the comment on MoveClusterVM in agent/hyperv.
Context 'C05 A VM that is off is live-migrated' {
    It 'is an error' -Tag Behaviour {
        Start-Case --profile 2016
        Invoke-Step vm create web --modelled --owner node-1
        (Get-ErrorPart { Move-ClusterVirtualMachineRole web -Node node-2 -MigrationType Live }).Cause |
            Should -BeLike '*only a Running VM*'
        Assert-Condition 'vm(web).owner == node-1'
    }
}

# Source: KB 4558514.
Context 'C06 The target is no possible owner of the configuration resource' {
    It 'refuses the live migration' -Tag Behaviour {
        Start-Case --profile 2016
        Add-RunningVM web node-1
        Set-ClusterOwnerNode -Resource 'Virtual Machine Configuration web' -Owners node-1, node-3
        Assert-FailedMigration web '*possible owner*'
        Assert-Condition 'vm(web).migration_state == NoMigration'
    }
}

# Source: Azure/AzureLocal-Supportability, the guide "Live migration fails with No mapping between account names and
# security IDs". Here, a cut link makes the migrations fail.
Context 'C07 Every live migration of a drain fails' {
    BeforeAll {
        Start-Case --profile 2025
        Add-RunningVM web node-1
        Invoke-Step fault inject link-cut 'node-1<->all' class=data --for 1h
    }
    It 'fails the drain' -Tag Behaviour {
        (Get-ErrorPart { Suspend-ClusterNode node-1 -Drain -Wait }).Cause | Should -BeLike '*web*'
        Assert-Condition 'node(node-1).status has DrainFailed and vm(web).executes_on == node-1'
    }
    It 'drains by quick migration with DefaultMoveType 1' -Tag Behaviour {
        Get-ClusterResource 'Virtual Machine web' | Set-ClusterParameter DefaultMoveType 1
        (Suspend-ClusterNode node-1 -Drain -Wait).DrainStatus | Should -Be Completed
        Assert-Condition 'vm(web).owner != node-1 and vm(web).executing and vm(web).boots == 1' -Within 1m
    }
}

# Source: ws2025-azure-local-demo-quickref.md, a published runbook of a four-node Azure Local lab.
Context 'C10 A live migration succeeds' {
    BeforeAll {
        Start-Case --profile 2025 --node-memory 8GiB
        Add-RunningVM web node-1 4GiB
        Invoke-Step time run 2m
        (Get-VM web).Uptime.TotalSeconds | Should -BeGreaterThan 100
        Move-ClusterVirtualMachineRole web -Node node-2
    }
    It 'leaves the role Online on the target' -Tag Behaviour {
        Get-ClusterGroup web | Format-Role | Should -Be 'web node-2 Online'
    }
    It 'restarts the uptime' -Tag Behaviour {
        (Get-VM web -ComputerName node-2).Uptime.TotalSeconds | Should -BeLessThan 60
        $systems = Get-CimInstance Msvm_ComputerSystem -Namespace root/virtualization/v2 -ComputerName node-2
        ($systems | Where-Object ElementName -EQ web).OnTimeInMilliseconds | Should -BeLessThan 60000
    }
}

# Source: openstack/os-win, clusterutils.py and the commits d4ad19d and e09f672.
Context 'C11 One role migrates, and another is queued' -Tag Quick {
    BeforeAll {
        Start-Case --profile 2016 --set MaximumParallelMigrations=1
        foreach ($name in 'web', 'db') {
            Add-RunningVM $name node-1
            Invoke-Step migrate $name --to node-2 --bandwidth 1MiB/s --no-wait
        }
    }
    It 'shows the migrating role as Pending' -Tag Behaviour {
        Get-ClusterGroup web | Format-Role | Should -Be 'web node-1 Pending'
        (Get-CimInstance MSCluster_ResourceGroup -Namespace root/mscluster -Filter "Name='web'").State | Should -Be 4
    }
    It 'shows the queued role as Online on the source' -Tag Behaviour {
        Get-ClusterGroup db | Format-Role | Should -Be 'db node-1 Online'
    }
    It 'sets the status bit 0x4 of the queued role' -Tag Behaviour {
        (Get-ClusterGroup db).StatusInformation | Should -Be 4
    }
    It 'shows the role as Online on the source after a failure' -Tag Behaviour {
        Invoke-Step fault inject link-cut 'node-1<->node-2' class=data --for 1h
        Assert-Condition 'migration(web).state == Failure' -Within 5m
        Get-ClusterGroup web | Format-Role | Should -Be 'web node-1 Online'
    }
}

# Sources: issue 1555 of MicrosoftDocs/azure-stack-docs, and issue 101 of Azure/aksArc.
Context 'C13 A drain cannot move a VM' {
    It 'fails, and leaves the VM on its node' -Tag Behaviour {
        Start-Case --profile 2025
        Add-RunningVM web node-1
        Invoke-Step property set group/web PossibleOwners node-1
        (Get-ErrorPart { Suspend-ClusterNode node-1 -Drain -Wait }).Cause | Should -BeLike '*web*'
        Assert-Condition 'node(node-1).status has DrainFailed and vm(web).executes_on == node-1'
    }
}
