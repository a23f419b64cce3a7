# Observed entries of the Windows event logs.

BeforeAll {
    # Returns the entries with these IDs, the oldest first.
    function Get-Entry([int[]] $Id, [string] $Node = 'node-1') {
        Get-WinEvent -ComputerName $Node -FilterHashtable @{ LogName = '*'; Id = $Id } -Oldest -ErrorAction Stop
    }

    filter Format-Data { $_.Properties.ForEach({ $_.Value }) -join '|' }

    function Get-MigrationFailure([string] $Name) {
        $entry = Get-WinEvent -ComputerName node-1 @{ LogName = 'System'; Id = 21502; Data = "Virtual Machine $Name" }
        $entry.Message | Should -BeLike "Live migration of 'Virtual Machine $Name' failed*(0x8*)*"
        $entry.Message
    }
}

# Sources: KB 4558514, halvantic/hyperv-control-plane, Azure/AzureLocal-Supportability and issue 101 of Azure/aksArc.
Context 'Entries of failed migrations' {
    BeforeAll {
        Start-Case --profile 2016 --node-memory 8GiB
        'wired', 'modern', 'cut' | ForEach-Object { Add-RunningVM $_ node-1 }
        Add-RunningVM large node-1 5GiB
        Add-RunningVM db node-2 5GiB
        New-VMSwitch Lab -SwitchType Private -ComputerName node-1
        Connect-VMNetworkAdapter -VMName wired -SwitchName Lab -ComputerName node-1
        Invoke-Step property set vm/modern ProcessorProfile 4
        Invoke-Step property set node/node-2 ProcessorProfile 2
        Invoke-Step fault inject link-cut 'node-1<->all' class=data --for 1h
        'wired', 'large', 'modern', 'cut' | ForEach-Object {
            $name = $_
            { Move-ClusterVirtualMachineRole $name -Node node-2 -ErrorAction Stop } | Should -Throw
        }
    }

    Context 'C01 The target lacks the switch' {
        It 'has the cause in 21502' -Tag Event { Get-MigrationFailure wired | Should -BeLike '*switch*Lab*' }
    }
    Context 'C02 The target lacks memory' {
        It 'has the cause in 21502' -Tag Event { Get-MigrationFailure large | Should -BeLike '*0x800705AA*memory*' }
        It 'leaves an entry of the Worker on the target' -Tag Event {
            $entry = Get-WinEvent Microsoft-Windows-Hyper-V-Worker-Admin -ComputerName node-2
            $entry | Format-Data | Should -BeLike 'large|*'
        }
    }
    Context 'C03 The processors differ' {
        It 'has the cause in 21502' -Tag Event { Get-MigrationFailure modern | Should -BeLike '*processor*' }
    }
    Context 'C04 There is no connection to the target' {
        It 'leaves one error for each migration' -Tag Event { (Get-Entry 21111).Level | Should -Be 2, 2, 2, 2 }
        It 'has the cause in 21502' -Tag Event { Get-MigrationFailure cut | Should -BeLike '*connect*' }
    }
    Context 'C05 A transport error' {
        It 'leaves an entry on the target' -Tag Event {
            (Get-Entry 21026 node-2)[-1].Message | Should -BeLike "*'cut' failed at migration destination 'node-2'*"
        }
    }
    Context 'C07 A migration fails at the source' {
        It 'writes <Id> to VMMS-<Log>' -Tag Event -ForEach @(
            @{ Id = 21024; Log = 'Admin' }, @{ Id = 1106; Log = 'Operational' }
        ) {
            (Get-Entry $Id).LogName | Should -Be (@("Microsoft-Windows-Hyper-V-VMMS-$Log") * 4)
        }
    }
    Context 'C13 A drain cannot move a VM' {
        BeforeAll { { Suspend-ClusterNode node-1 -Drain -Wait -ErrorAction Stop } | Should -Throw }
        It 'writes 1137' -Tag Event { (Get-Entry 1137)[0].LogName | Should -Be System }
        It 'names each role' -Tag Event {
            (Get-Entry 1137).ForEach({ $_.Properties[0].Value }) | Should -Be cut, large, modern, wired
        }
        It 'has an error code' -Tag Event { (Get-Entry 1137)[0].Properties[1].Value | Should -Be '0x3e3' }
    }
    Context 'C14 The data of failures' {
        It 'of 21111' -Tag Event { (Get-Entry 21111)[0] | Format-Data | Should -Be 'Virtual Machine wired' }
        It 'of 1677' -Tag Event { Get-Entry 1677 | Format-Data | Should -Be node-1 }
    }
}

Context 'Entries of a VM that has since been deleted' -Tag Quick {
    BeforeAll {
        Start-Case --profile 2016
        Add-RunningVM web node-1
        $guid = "$((Get-VM web -ComputerName node-1).Id)".ToUpperInvariant()
        Invoke-Step property set cluster MigrationSetupTime 2000
        Invoke-Step migrate web --to node-2
        Invoke-Step resource fail 'Virtual Machine web'
        Assert-Condition 'vm(web).boots == 2 and vm(web).state == Running' -Within 2m
        Invoke-Step vm turn-off web
        Invoke-Step vm delete web
        $all = 'node-1', 'node-2', 'node-3' | ForEach-Object { Get-WinEvent -ComputerName $_ -Oldest }
        $done = $all | Where-Object Id -EQ 20415
        $system = ([xml] $done.ToXml()).Event.System
    }

    # Source: the XML of an event in a hosting company's script, and CSS-Windows/WindowsDiag.
    Context 'C09 The event of a successful live migration' {
        It 'has <Name> <Value>' -Tag Event -ForEach @(
            @{ Name = 'Id'; Value = 20415 }
            @{ Name = 'LogName'; Value = 'Microsoft-Windows-Hyper-V-VMMS-Admin' }
            @{ Name = 'ProviderName'; Value = 'Microsoft-Windows-Hyper-V-VMMS' }
            @{ Name = 'Level'; Value = 4 }
        ) { $done.$Name | Should -Be $Value }
        It 'is written on the source' -Tag Event { $done.MachineName | Should -BeLike 'node-1*' }
        It 'has name, GUID and seconds' -Tag Event { $done | Format-Data | Should -BeLikeExactly "web|$guid|0*" }
        It 'has one decimal' -Tag Event { $done.Properties[2].Value | Should -Match '^\d\.\d$' }
        It 'has its data in UserData' -Tag Event {
            $found = Get-WinEvent $done.LogName -FilterXPath "*[UserData/VmlEventLog[Parameter0='web' and Parameter2]]"
            ([xml] $found.ToXml()).Event.UserData.VmlEventLog.Parameter1 | Should -Be $guid
        }
        It 'names the blackout' -Tag Event { $done.Message | Should -Match 'blackout time of \d\.\d seconds' }
        It 'has the DNS name' -Tag Event { $system.Computer | Should -Be "node-1.$((Get-Cluster).Domain)" }
        It 'has the GUID of the provider' -Tag Event {
            $system.Provider.Guid | Should -Be '{6066F867-7CA1-4418-85FD-36E3F9C0600C}'
        }
        It 'has the user' -Tag Event { $system.Security.UserID | Should -Be S-1-5-18 }
        It 'has the keywords' -Tag Event { $system.Keywords | Should -Be '0x8000000000000000' }
        It 'has no version, task or opcode' -Tag Event {
            $system.Version, $system.Task, $system.Opcode | Should -Be '0', '0', '0'
        }
    }

    # Source: ws2025-azure-local-demo-quickref.md, a published runbook of a four-node Azure Local lab.
    Context 'C10 A live migration succeeds' {
        It 'writes 20418' -Tag Event { ($all | Where-Object Id -EQ 20418).LogName | Should -Be $done.LogName }
    }

    # Source: the manifests in scheatkode/brain, knowledgebase/systems/windows/event-logs.
    Context 'C14 The data of a role' {
        It 'of <Id>' -Tag Event -ForEach @(
            1200, 1201, 1203, 1204 | ForEach-Object { @{ Id = $_; Data = 'web' } }
            @{ Id = 1641; Data = 'web|node-1|node-2' }
            @{ Id = 21300; Data = '{0}|Virtual Machine web' }
            @{ Id = 21304; Data = '{0}' }
            21301, 21307 | ForEach-Object { @{ Id = $_; Data = '{0}|2.???|Virtual Machine web' } }
        ) { @($all | Where-Object Id -EQ $Id | Format-Data) -like ($Data -f $guid) | Should -Not -BeNullOrEmpty }
        It 'of 1062' -Tag Event { Get-Entry 1062 | Format-Data | Should -Be (Get-Cluster).Name }
    }

    # Source: issue 238 of jamesstringer90/Easy-GPU-PV.
    Context 'C15 A VM resource fails' {
        BeforeAll { $failure = @($all | Where-Object Id -EQ 1069) }
        It 'writes 1069' -Tag Event { $failure.LogName | Should -Be System }
        It 'names the resource' -Tag Event { $failure[0].Properties[0].Value | Should -Be 'Virtual Machine web' }
        It 'has the role, the type and the error' -Tag Event {
            $failure | Format-Data | Should -BeLike '*|web|Virtual Machine|?*|0x13ae'
        }
    }

    It 'selects by <_>' -ForEach @(
        "EventData/Data[@Name='ResTypeDll']='Virtual Machine'"
        "System[band(Keywords, 9223372036854775808) and Task=3 and Security[@UserID='S-1-5-18']]"
        "System[Provider[@Guid='{baf908ea-3421-4ca9-9b84-6689b8c6f85f}'] and not(band(Keywords, 0x4000000000000000))]"
    ) { (Get-WinEvent -ComputerName node-2 -FilterXPath "*[$_]").Id | Should -Be 1069 }

    It 'selects by several tables' {
        $named = @{ LogName = '*'; ResourceGroup = 'web'; SuppressHashFilter = @{ Level = 4 } }
        $general = @{ LogName = '*'; Id = 1062, 21307; UserID = 'SYSTEM'; Keywords = 0x8000000000000000 }
        (Get-WinEvent -ComputerName node-2 -FilterHashtable $named, $general).Id | Should -Be 1069, 21307
    }

    It 'gives each entry of a log its own record ID' {
        @($all | Sort-Object MachineName, LogName, RecordId -Unique).Count | Should -Be $all.Count
    }
}

Context 'Entries of a node that is cut off' {
    BeforeAll {
        Start-Case --profile 2016 --nodes 3
        Invoke-Step quorum set --witness share
        'db', 'web' | ForEach-Object { Add-RunningVM $_ node-3 }
        Invoke-Step property set cluster QuarantineThreshold 2
        Invoke-Step fault inject isolate node-3 --for 1m
        Invoke-Step time run 40s
        $alone = Get-Entry 1135, 1177, 1146 node-3
        Assert-Condition 'node(node-3).state == Up' -Within 2m
        Invoke-Step time run 1m
    }

    It 'keeps its entries, and gets no duplicates when it rejoins' {
        (Get-Entry 1135, 1177, 1146 node-3).ForEach({ $_.ToXml() }) | Should -Be $alone.ForEach({ $_.ToXml() })
    }

    # Source: zeroch/FailoverDetector, a cluster log in its test data.
    Context 'C26 A node loses its peers and quorum' {
        It 'writes 1177' -Tag Event { $alone[2].Id | Should -Be 1177 }
        It 'writes 1135 for each peer before' -Tag Event { $alone[0, 1] | Format-Data | Should -Be node-1, node-2 }
        It 'writes 1146 afterwards' -Tag Event { $alone.Id | Should -Be 1135, 1135, 1177, 1146 }
    }

    # Source: MicrosoftDocs/SupportArticles-docs, troubleshooting of availability group failovers.
    Context 'C27 Quorum loss' {
        It 'writes <_> to System as Critical' -Tag Event -ForEach 1177, 1135 {
            $entry = @($alone | Where-Object Id -EQ $_)[0]
            $entry.LogName, $entry.LevelDisplayName | Should -Be System, Critical
        }
        It 'has task categories' -Tag Event { $alone[1, 2].TaskDisplayName | Should -Be 'Node Mgr', 'Quorum Manager' }
    }

    # Source: the manifests in scheatkode/brain, knowledgebase/systems/windows/event-logs.
    Context 'C14 The data of nodes' {
        It 'of <_>' -Tag Event -ForEach 1135, 1673, 1680 { Get-Entry $_ | Format-Data | Should -Be node-3 }
        It 'of <_>' -Tag Event -ForEach 1681, 1682 { Get-Entry $_ | Format-Data | Should -Be 'node-3|db, web' }
        It 'of 1177' -Tag Event { $alone[2].Properties.Count | Should -Be 0 }
        It 'of 1562 and 1564' -Tag Event {
            Invoke-Step fault inject isolate share-witness --for 1m
            Invoke-Step time run 2m
            $share = (Get-ClusterResource 'File Share Witness' | Get-ClusterParameter SharePath).Value
            Get-Entry 1562, 1564 (Get-ClusterGroup 'Cluster Group').OwnerNode | Format-Data |
                Should -Be (@("File Share Witness|$share") * 2)
        }
        It 'of 1672' -Tag Event {
            Invoke-Step fault inject isolate node-3 --for 1m
            Invoke-Step time run 2m
            $entry = Get-Entry 1672
            $end = $entry.TimeCreated.ToUniversalTime().AddHours(2).ToString('yyyy\/MM\/dd-HH\:mm\:ss.fff')
            $entry | Format-Data | Should -Be "node-3|2|$end"
        }
        It 'of 1676' -Tag Event {
            Get-Entry 1676 node-3 | Format-Data | Should -BeLike "node-?|$((Get-Entry 1672).Properties[2].Value)"
        }
        It 'of 1063' -Tag Event {
            Stop-ClusterNode node-2
            (Get-Entry 1063 node-2).Properties.Count | Should -Be 0
        }
    }
}

# Source: Microsoft, iaas-sql-failover-cluster-network-thresholds.md.
Context 'C34 A short interruption with threshold 5' {
    It 'writes 1135' -Tag Event {
        Start-Case --profile 2012R2 --nodes 3 --set SameSubnetThreshold=5
        Invoke-Step fault inject isolate node-3 --for 8s
        Invoke-Step time run 30s
        Get-Entry 1135 | Format-Data | Should -Be node-3
    }
}

Context 'A VM loses its network' {
    It 'writes 1255 only if the network is protected' {
        Start-Case --profile 2016 --networks 2
        Invoke-Step switch add lan
        foreach ($name in 'db', 'web') {
            Add-RunningVM $name node-1
            Invoke-Step adapter set $name --switch lan
        }
        Set-VMNetworkAdapter -VMName db -NotMonitoredInCluster $true
        Invoke-Step fault inject isolate node-1 network=1 --for 2m
        Invoke-Step time run 1m
        Get-Entry 1255 | Format-Data | Should -Be 'Virtual Machine web|web'
        Get-Entry 1127 | Format-Data | Should -BeLike 'node-1 - *|node-1|*'
    }
}
