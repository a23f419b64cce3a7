# Rules, sets, fault domains, disks, roles and the cmdlets for the whole cluster.
Describe 'Configuration' {
    # A connection to another cluster gives the script the name of that cluster's first node.
    AfterEach { $env:COMPUTERNAME = 'node-1' }
    BeforeAll { $ErrorActionPreference = 'Stop' }
    BeforeEach { Restore-Lab }

    It 'keeps the groups of an affinity rule apart in a drain' {
        $null = New-ClusterAffinityRule apart -RuleType DifferentNode -CimSession (New-CimSession node-2)
        Add-ClusterGroupToAffinityRule apart -Groups web, db
        $null = Suspend-ClusterNode node-1 -Drain -Wait
        (Get-ClusterGroup web, db).OwnerNode.Name | Sort-Object | Should -Be node-2, node-3
        { Add-ClusterSharedVolumeToAffinityRule apart 'Cluster Disk 2' } | Should -Throw '*SameNode*'
        Remove-ClusterGroupFromAffinityRule apart db
        $rule = Set-ClusterAffinityRule apart -Enabled 0 -PassThru
        "$($rule.RuleType) $($rule.Groups) $([int] $rule.Enabled)" | Should -Be 'DifferentNode web 0'
        (Remove-ClusterAffinityRule nothing -AsJob).State | Should -Be 'Failed'
        $rule | Remove-ClusterAffinityRule -AsJob | Receive-Job -Wait -AutoRemoveJob
        Invoke-Failsim object list affinity_rule | Should -BeNullOrEmpty
    }

    It 'starts the providers of a group set first' {
        $null = Stop-ClusterGroup shop
        $null = New-ClusterGroupSet back -Group shop
        Set-ClusterGroupSet back -StartupDelay 0
        $null = New-ClusterGroupSet front
        Add-ClusterGroupToSet front old
        Add-ClusterGroupSetDependency front -Provider back
        (Get-ClusterGroupSetDependency -DependentGroup shop).Name | Should -Be 'front'
        { Add-ClusterGroupSetDependency back front } | Should -Throw '*itself*'
        $null = Start-ClusterGroup old
        (Get-ClusterGroup shop, old).State | Should -Be Online, Online
        Get-ClusterGroupSet | Remove-ClusterGroupSet
        $null = Invoke-Failsim vm turn-off old
    }

    It 'builds racks, also from XML' {
        $null = New-ClusterFaultDomain r1 -Type Rack -Parent site-1 -Location 'a & b'
        Set-ClusterFaultDomain node-1 -Parent r1
        { Set-ClusterFaultDomain node-2 -Parent r1 } | Should -Throw '*site*'
        { Remove-ClusterFaultDomain r1 } | Should -Throw '*not empty*'
        $xml = Get-ClusterFaultDomainXML
        Set-ClusterFaultDomain node-1 -Parent site-1
        Remove-ClusterFaultDomain r1
        $xml | Set-ClusterFaultDomainXML
        (Get-ClusterNode node-1).FaultDomain | Should -Be 'Site:site-1', 'Rack:r1', 'Chassis:', 'Node:node-1'
        $rack = Get-ClusterFaultDomain -Type Rack
        "$($rack.ParentName) $($rack.ChildrenNames) $($rack.Location)" | Should -Be 'site-1 node-1 a & b'
        Set-ClusterFaultDomain node-1 -Parent site-1
        Remove-ClusterFaultDomain r1
    }

    It 'turns an available disk into a shared volume and back' {
        $null = Invoke-Failsim object create available_disk/data
        $null = Invoke-Failsim property set available_disk/data Size 2048
        $volume = Get-Disk | Where-Object IsClustered -EQ $false | Where-Object Number | Add-ClusterDisk |
            Add-ClusterSharedVolume
        $volume.SharedVolumeInfo.Partition.Size | Should -Be 2GB
        Get-ClusterAvailableDisk | Should -BeNullOrEmpty
        (Get-Cluster | Get-ClusterStorageSpacesDirect).State | Should -Be 'Disabled'
        (Suspend-ClusterResource data -Force).SharedVolumeInfo.MaintenanceMode | Should -BeTrue
        (Resume-ClusterResource data).SharedVolumeInfo.MaintenanceMode | Should -BeFalse
        "$((Remove-ClusterSharedVolume data).OwnerGroup)" | Should -Be 'Available Storage'
        $role = Add-ClusterFileServerRole files -Storage data -StaticAddress 10.0.0.9
        "$($role.GroupType) $($role.State)" | Should -Be 'FileServer Online'
        (Get-ClusterResourceDependency 'File Server (files)').DependencyExpression | Should -Be '([files]) and ([data])'
        $null = Stop-ClusterGroup files
        $null = Remove-ClusterResourceDependency 'File Server (files)' data
        Remove-ClusterResource data -Force
        (Get-ClusterAvailableDisk).Size | Should -Be 2GB
        $null = Invoke-Failsim object delete available_disk/data
    }

    It 'gives a site a location and a description' {
        Set-ClusterFaultDomainXML '<Topology><Site Name="site-2" Location="Hall 2; a=%3B"/></Topology>'
        Set-ClusterFaultDomain site-2 -Description spare
        Get-ClusterFaultDomain -Type Site | ForEach-Object { "$($_.Location)|$($_.Description)" } |
            Should -Be '|', 'Hall 2; a=%3B|spare'
        (Set-ClusterFaultDomain site-2 -Description '' -Location '' -PassThru).Location | Should -Be ''
    }

    It 'stops and starts a shared volume as a resource' {
        $null = Invoke-Failsim volume add idle
        (Get-ClusterSharedVolume idle | Stop-ClusterResource).State | Should -Be Offline
        (Start-ClusterResource idle).State | Should -Be Online
        $null = Invoke-Failsim volume remove idle
    }

    It 'makes the named disk the witness, and gives it back' {
        $names = 'spare', 'Cluster Disk 1'
        $null = foreach ($name in $names) { Invoke-Failsim object create "available_disk/$name" }
        $disks = Get-ClusterAvailableDisk | Add-ClusterDisk
        foreach ($name in $names) {
            $witness = (Set-ClusterQuorum -DiskWitness $name).QuorumResource
            "$witness $($witness.State)" | Should -Be "$name Online"
            $core = Get-ClusterGroup 'Cluster Group' | Get-ClusterResource
            ($core | Where-Object ResourceType -EQ 'Physical Disk').Name | Should -Be $name
        }
        { Remove-ClusterResource $names[-1] -Force -ErrorAction Stop } | Should -Throw '*is the witness*'
        $null = Set-ClusterQuorum -NoWitness
        $disks.OwnerGroup.Name | Should -Be 'Available Storage', 'Available Storage'
        $disks | Remove-ClusterResource -Force
        $null = foreach ($name in $names) { Invoke-Failsim object delete "available_disk/$name" }
    }

    It 'creates a role that has only a name and an address' {
        foreach ($wrong in '10.0.0.8/33', '10.0.0.8/', 'plain') {
            { Add-ClusterServerRole plain -StaticAddress $wrong -ErrorAction Stop } |
                Should -Throw "'$wrong' is not an address*"
        }
        $role = Add-ClusterServerRole plain -StaticAddress 10.0.0.8/20
        (Get-ClusterResource 'IP Address 10.0.0.8' | Get-ClusterParameter SubnetMask).Value | Should -Be '255.255.240.0'
        $null = Add-ClusterResource transactions -Group plain -ResourceType 'Distributed Transaction Coordinator'
        ($role | Start-ClusterGroup | Get-ClusterResource).ForEach({ "$_ $($_.State)" }) |
            Should -Be 'IP Address 10.0.0.8 Online', 'plain Online', 'transactions Online'
        $role | Stop-ClusterGroup | Remove-ClusterGroup -RemoveResources -Force
    }

    It 'leaves nothing of a role that is refused' {
        { Add-ClusterGenericServiceRole spool -ServiceName ('x' * 5000) } | Should -Throw
        (Invoke-Failsim group list).name | Should -Not -Contain 'spool'
        $role = Add-ClusterGenericApplicationRole app -CommandLine C:\run.exe -CheckpointKey SOFTWARE\run
        ($role | Get-ClusterResource | Get-ClusterCheckpoint).Name | Should -Be 'SOFTWARE\run'
    }

    It 'stores access entries, resource types and monitored services' {
        Grant-ClusterAccess lab\ops -ReadOnly
        (Get-ClusterAccess lab\ops).ClusterRights | Should -Be 'Read'
        Remove-ClusterAccess lab\ops
        { Block-ClusterAccess reader } | Should -Throw '*fixed*'
        (Add-ClusterResourceType Queue queue.dll).DllName | Should -Be 'queue.dll'
        Remove-ClusterResourceType Queue
        $null = Add-ClusterVMMonitoredItem web -Service Spooler
        (Invoke-Failsim property get web CheckApplicationHealth).value | Should -Be 1
        Get-ClusterVMMonitoredItem web | Remove-ClusterVMMonitoredItem -VirtualMachine web
        (Invoke-Failsim property get web CheckApplicationHealth).value | Should -Be 0
    }

    It 'finds in a validation what is wrong' {
        $null = New-VMSwitch '<only here>' -SwitchType Private
        $report = Test-Cluster -ReportName "$TestDrive/report" -WarningVariable warnings -WarningAction SilentlyContinue
        Remove-VMSwitch '<only here>' -Force
        "$warnings" | Should -BeLike '*no witness*differ in VirtualSwitches*ClusterConditionallyApproved*'
        Get-Content $report -Raw | Should -BeLike '*&lt;only here&gt;*'
        $tests = 'Network', 'Validate Compatibility of Virtual Switches'
        $null = Test-Cluster -Include $tests -ReportName "$TestDrive/report" -WarningVariable warnings
        $warnings | Should -BeNullOrEmpty
    }

    It 'does not replace another file by the report of a validation' {
        Set-Content "$TestDrive/mine.htm" mine
        { Test-Cluster -Include Network -ReportName "$TestDrive/mine" -ErrorAction Stop } |
            Should -Throw '*not a report*'
        Get-Content "$TestDrive/mine.htm" | Should -Be mine
    }

    It 'patches each node in turn while the VMs keep running' {
        $boot = (Invoke-Failsim object show vm web).guest.boot_id
        $null = Invoke-Failsim property set cluster AvailableUpdates KB1
        (Invoke-CauScan).NodeName | Should -Be node-1, node-2, node-3
        function Get-Layout {
            (Invoke-Failsim vm list).ForEach({ "$($_.name) $($_.owner_node) $($_.job_id)" }) -join ','
        }
        $before = Get-Layout
        $null = Invoke-CauRun -Force
        Wait-Until { (Get-Layout) -eq $before }  # The last failback continues after the run.
        (Get-HotFix KB1 -ComputerName (Get-ClusterNode)).Source | Should -Be node-1, node-2, node-3
        Invoke-CauScan | Should -BeNullOrEmpty
        (Get-ClusterNode).State | Should -Be Up, Up, Up
        (Invoke-Failsim object show vm web).guest.boot_id | Should -Be $boot
    }

    It 'resumes a node whose first update attempt has left it paused' {
        $null = Invoke-Failsim property set cluster AvailableUpdates KB2
        foreach ($node in 'node-1', 'node-2') { $null = Invoke-Failsim property set node/$node HotFixes KB2 }
        $null = Invoke-Failsim fault inject answer resumeNode error=5023 count=1 --for 1h
        (Invoke-CauRun -Force).Status | Should -Be Succeeded, Succeeded, Succeeded
        (Get-ClusterNode).State | Should -Be Up, Up, Up
        $null = Invoke-Failsim fault heal --all
    }

    It 'forms a cluster of computers that have none, and renames it' {
        $null = Invoke-Failsim up --detach --name computers --nodes 'HV1,HV2,HV3'
        try {
            $null = Invoke-Failsim --cluster computers property set cluster Formed 0
            $env:FAILSIM_CLUSTER = 'computers'
            { Get-ClusterNode } | Should -Throw '*not running*'
            { Get-CimInstance MSCluster_Node -Namespace root/mscluster -ComputerName HV1 } |
                Should -Throw '*has not joined*'
            $service = Get-Service ClusSvc -ComputerName HV2
            "$($service.Status) $($service.StartType)" | Should -Be 'Stopped Disabled'
            { $service | Start-Service } | Should -Throw '*disabled*'
            (Get-VMHost HV2).Name | Should -Be 'HV2'
            Test-Connection computers -Quiet | Should -BeFalse
            $report = Test-Cluster -Node HV1, HV2 -Include 'List Memory Information' -ReportName "$TestDrive/computers"
            [regex]::Matches((Get-Content $report -Raw), 'HV\d').Value | Should -Be HV1, HV2
            { New-Cluster HV1 -Node HV1, HV2 } | Should -Throw '*a node has that name*'

            (New-Cluster third -Node HV1, HV2.corp.example).Name | Should -Be 'third'
            (Get-ClusterNode -Cluster third).Name | Should -Be HV1, HV2
            (Get-CimInstance MSCluster_Cluster -Namespace root/mscluster -ComputerName HV1).Name | Should -Be 'third'
            (Get-Cluster).Name = 'fourth'
            (Get-ClusterNode HV2).Cluster.Name | Should -Be 'fourth'
            (Get-ClusterResource 'Cluster Name' | Get-ClusterParameter DnsName).Value | Should -Be 'fourth'
            (Resolve-DnsName fourth).Name | Should -Be 'fourth.failsim.test'
        }
        finally {
            $env:FAILSIM_CLUSTER = 'lab'
            $null = Invoke-Failsim --cluster computers down --purge
        }
    }

    It 'stores the settings that scripts change for load balancers and security' {
        $cluster, $address = (Get-Cluster), (Get-ClusterResource 'Cluster IP Address')
        $cluster.SecurityLevel, $cluster.CsvBalancer = 2, 1
        $address | Set-ClusterParameter -Multiple @{ ProbePort = 59999; ProbeFailureThreshold = 5 }
        (Get-Cluster).SecurityLevel, (Get-Cluster).CsvBalancer, ($address | Get-ClusterParameter ProbePort).Value |
            Should -Be 2, 1, 59999
        $cluster.SecurityLevel, $cluster.CsvBalancer = 1, 0
        $address | Set-ClusterParameter -Multiple @{ ProbePort = 0; ProbeFailureThreshold = 0 }
    }

    It 'creates, stops, starts and removes another cluster' {
        (New-Cluster second -Node HV1, HV2 -StaticAddress 10.0.0.5/16).Name | Should -Be 'second'
        try {
            $address = Get-ClusterResource 'Cluster IP Address' -Cluster second
            ($address | Get-ClusterParameter Address, SubnetMask).Value | Should -Be '10.0.0.5', '255.255.0.0'
            $null = Add-ClusterGenericScriptRole job -ScriptFilePath job.vbs -Cluster second
            Stop-Cluster second -Force
            { Get-ClusterNode -Cluster second } | Should -Throw '*not running*'
            $null = Start-Cluster second
            Wait-Until { (Get-ClusterGroup job -Cluster second).State -eq 'Online' }
            { Remove-Cluster second -Force } | Should -Throw '*clustered role*'
            Remove-ClusterGroup job -RemoveResources -Force -Cluster second
            Remove-Cluster second -Force
            { Get-Cluster second } | Should -Throw '*not running*'
            { New-ClusterGroupSet early -CimSession second } | Should -Throw '*not running*'
        }
        finally {
            foreach ($left in @(Invoke-Failsim ps).Where({ $_.name -eq 'second' })) {
                Invoke-Failsim down --purge --dir $left.directory
            }
        }
    }
}

Describe 'Changes to resources, roles and the cluster' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
    }
    AfterAll { Restore-Lab }

    It 'add and remove the checkpoints of a resource' {
        $null = Add-ClusterCheckpoint site -RegistryCheckpoint SOFTWARE\site
        $null = Add-ClusterCheckpoint site -CryptoCheckpointName vault -CryptoCheckpointType 1 -CryptoCheckpointKey key
        (Get-ClusterCheckpoint site).Name | Should -Be SOFTWARE\site, vault
        Remove-ClusterCheckpoint site -RegistryCheckpoint -Force
        $left = Get-ClusterCheckpoint site
        "$($left.Name) $($left.Type) $($left.Key)" | Should -Be 'vault 1 key'
        $left | Remove-ClusterCheckpoint -Force
        Get-ClusterCheckpoint site | Should -BeNullOrEmpty
    }

    It 'move a resource to another group, and report its new dependency' {
        $null = foreach ($name in 'mail', 'spool') {
            Invoke-Failsim group create $name --owner node-1
            Invoke-Failsim resource add "$name-service" --group $name
        }
        (Move-ClusterResource spool-service -Group mail).OwnerGroup.Name | Should -Be mail
        $null = Add-ClusterResourceDependency mail-service spool-service
        (Get-ClusterResourceDependency mail-service).DependencyExpression | Should -Be '([spool-service])'
        $report = Get-ClusterResourceDependencyReport -Group mail | Move-Item -Destination $TestDrive -PassThru
        $report.FullName | Should -FileContentMatch '<td>mail-service</td>.*\[spool-service\]'
        $report.FullName | Should -FileContentMatch '<td>host</td><td>node</td><td>node-1</td>'
    }

    It 'create a Scale-Out File Server with a distributed name' {
        $role = Add-ClusterScaleOutFileServerRole wide
        "$($role.GroupType) $($role.State)" | Should -Be 'ScaleoutFileServer Online'
        ($role | Get-ClusterResource).ResourceType.Name | Sort-Object |
            Should -Be 'Distributed Network Name', 'Scale Out File Server'
    }

    It 'create an iSCSI target server that depends on its disk' {
        $null = Invoke-Failsim object create available_disk/luns
        $null = Get-ClusterAvailableDisk | Add-ClusterDisk
        $role = Add-ClusteriSCSITargetServerRole target -Storage luns -StaticAddress 10.0.0.7
        "$($role.GroupType) $($role.State)" | Should -Be 'IScsiTarget Online'
        (Get-ClusterResourceDependency 'iSCSI Target Server (target)').DependencyExpression |
            Should -Be '([target]) and ([luns])'
        $null = $role | Stop-ClusterGroup
        $null = Remove-ClusterResourceDependency 'iSCSI Target Server (target)' luns
        Remove-ClusterResource luns -Force
        $null = Invoke-Failsim object delete available_disk/luns
    }

    It 'renew and release only an address from DHCP' {
        $address = Add-ClusterServerRole leased | Get-ClusterResource | Where-Object ResourceType -EQ 'IP Address' |
            Select-Object -Last 1
        ($address | Update-ClusterIPResource -Renew).State | Should -Be Online
        ($address | Update-ClusterIPResource -Release).State | Should -Be Offline
        ($address | Get-ClusterParameter Address).Value | Should -Be '0.0.0.0'
        { Update-ClusterIPResource site -Renew } | Should -Throw '*not an IP address that comes from DHCP*'
    }

    It 'refresh only the configuration resource of a VM' {
        $name = 'Virtual Machine Configuration web'
        (Update-ClusterVirtualMachineConfiguration $name).Name | Should -Be $name
        (Update-ClusterVirtualMachineConfiguration -VMId (Get-VM web).Id).Name | Should -Be $name
        (Get-VM web | Update-ClusterVirtualMachineConfiguration).Name | Should -Be $name
        { Update-ClusterVirtualMachineConfiguration site } | Should -Throw '*not the configuration*'
    }

    It 'remove a group and a provider from a group set' {
        $null = New-ClusterGroupSet lower
        $null = New-ClusterGroupSet upper -Group shop, old -Providers lower
        Remove-ClusterGroupFromSet upper old
        $set = Get-ClusterGroupSet upper
        "$($set.GroupNames) $($set.ProviderNames)" | Should -Be 'shop lower'
        Remove-ClusterGroupSetDependency upper lower
        (Get-ClusterGroupSet upper).ProviderNames | Should -BeNullOrEmpty
        Remove-ClusterGroupSet upper, lower
    }

    It 'remove a Cluster Shared Volume from an affinity rule' {
        $null = New-ClusterAffinityRule near -RuleType SameNode
        Add-ClusterSharedVolumeToAffinityRule near 'Cluster Disk 2'
        (Invoke-Failsim property get affinity_rule/near Volumes).value | Should -Be Volume1
        Remove-ClusterSharedVolumeFromAffinityRule near 'Cluster Disk 2'
        (Invoke-Failsim property get affinity_rule/near Volumes).value | Should -BeNullOrEmpty
        Remove-ClusterAffinityRule near
    }

    It 'set the size and the level of the cluster log' {
        $log = Set-ClusterLog -Size 64 -Level 2
        $log.ClusterLogSize, $log.ClusterLogLevel | Should -Be 64, 2
        (Invoke-Failsim property get cluster ClusterLogSize).value | Should -Be 64
        $null = Set-ClusterLog -Size 300 -Level 3
    }

    It 'enable and disable Storage Spaces Direct, in which each node is a scale unit' {
        Enable-ClusterStorageSpacesDirect
        (Get-ClusterStorageSpacesDirect).State | Should -Be Enabled
        (Get-StorageScaleUnit).FriendlyName | Should -Be node-1, node-2, node-3
        (Get-StorageNode).Name | Should -Be node-1.failsim.test, node-2.failsim.test, node-3.failsim.test
        Disable-ClusterStorageSpacesDirect
        (Get-ClusterStorageSpacesDirect).State | Should -Be Disabled
    }

    It 'update the functional level only while no node is down' {
        (Update-ClusterFunctionalLevel -Force).Name | Should -Be lab
        $null = Stop-ClusterNode node-3
        { Update-ClusterFunctionalLevel -Force } | Should -Throw '*node-3 is Down*'
    }
}
