# The values and types of properties and parameters, the default tables, and the core objects.

# Turns words of the form NAME=VALUE into the data of one test each.
function Split-Fact([string] $Text) {
    foreach ($word in -split $Text) { @{ Name = $word.Split('=')[0]; Value = $word.Split('=')[1] } }
}

Context 'Values of 2012 R2' -Tag Quick {
    BeforeAll { Start-Case --profile 2012R2 }

    # Source: published notes of 2013 to 2015, which contain "#08 check   FailoverClusters command".
    Context 'C38 The cluster' {
        BeforeAll { $cluster = Get-Cluster }
        It 'has <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
            AddEvictDelay=60 AdministrativeAccessPoint=ActiveDirectoryAndDns BackupInProgress=0
            ClusSvcHangTimeout=60 ClusSvcRegroupOpeningTimeout=5 ClusSvcRegroupPruningTimeout=5
            ClusSvcRegroupStageTimeout=5 ClusSvcRegroupTickInMilliseconds=300 ClusterGroupWaitDelay=120
            MinimumNeverPreemptPriority=3000 MinimumPreemptorPriority=1 ClusterEnforcedAntiAffinity=0
            ClusterLogLevel=3 ClusterLogSize=300 CrossSubnetDelay=1000 DefaultNetworkRole=2 Description= FixQuorum=0
            WitnessDynamicWeight=0 HangRecoveryAction=3 IgnorePersistentStateOnStartup=0 LogResourceControls=0
            PlumbAllCrossSubnetRoutes=0 PreventQuorum=0 QuorumArbitrationTimeMax=20 RequestReplyTimeout=60
            RootMemoryReserved=4294967295 RouteHistoryLength=10 SameSubnetDelay=1000 SecurityLevel=1
            SharedVolumeCompatibleFilters= SharedVolumeIncompatibleFilters= SharedVolumesRoot=C:\ClusterStorage
            ShutdownTimeoutInMinutes=20 DrainOnShutdown=1 SharedVolumeVssWriterOperationTimeout=1800
            NetftIPSecEnabled=1 LowerQuorumPriorityNodeId=0 UseClientAccessNetworksForSharedVolumes=0
            BlockCacheSize=0 WitnessDatabaseWriteTimeout=300 WitnessRestartInterval=15 EnableSharedVolumes=Enabled
            DynamicQuorum=1 CsvBalancer=1 DatabaseReadWriteMode=0 MessageBufferLength=50') {
            Assert-Value $cluster $Name $Value
        }
        It 'has a RecentEventsResetTime' -Tag Value { $cluster.RecentEventsResetTime | Should -BeOfType datetime }
        It 'lacks SharedVolumeSecurityDescriptor' -Tag Value, Different {
            $cluster.PSObject.Properties.Name | Should -Not -Contain SharedVolumeSecurityDescriptor
        }
    }

    # Source: MicrosoftDocs/windows-powershell-docs, the examples of Get-ClusterGroup and Get-ClusterResource.
    Context 'C42 A group with a disk' {
        BeforeAll {
            Invoke-Step group create files --owner node-1
            Invoke-Step resource add disk --group files --type 'Physical Disk'
            Invoke-Step group online files
            $group, $disk = (Get-ClusterGroup files), (Get-ClusterResource disk)
        }
        It 'gives the group <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
            IsCoreGroup=False FailoverThreshold=4294967295 FailoverPeriod=6 AutoFailbackType=0
            FailbackWindowStart=4294967295 FailbackWindowEnd=4294967295 AntiAffinityClassNames=') {
            Assert-Value $group $Name $Value
        }
        It 'gives the disk <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
            IsCoreResource=False IsNetworkClassResource=False IsStorageClassResource=True MaintenanceMode=False
            SeparateMonitor=False PersistentState=1 LooksAlivePollInterval=4294967295 IsAlivePollInterval=4294967295
            RestartAction=2 RestartThreshold=1 RestartDelay=500 RestartPeriod=900000 RetryPeriodOnFailure=3600000
            PendingTimeout=180000 DeadlockTimeout=300000 ResourceSpecificStatus=') {
            Assert-Value $disk $Name $Value
        }
        It 'gives the disk a MonitorProcessId' -Tag Value {
            $shared = $disk.MonitorProcessId
            $disk.SeparateMonitor = $true
            $disk.MonitorProcessId | Should -Not -BeIn 0, $shared
        }
    }

    # Source: the notes of C38.
    Context 'C43 The parameters of the core resources' {
        BeforeAll {
            $networkName, $address = foreach ($resource in 'Cluster Name', 'Cluster IP Address') {
                $values = @{}
                Get-ClusterResource $resource | Get-ClusterParameter | ForEach-Object { $values[$_.Name] = $_.Value }
                [pscustomobject] $values
            }
        }
        It 'give the name <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
            Aliases= RemapPipeNames=0 HostRecordTTL=1200 RegisterAllProvidersIP=0 PublishPTRRecords=0
            StatusNetBIOS=0 StatusDNS=0 StatusKerberos=0') {
            Assert-Value $networkName $Name $Value
        }
        It 'give the address <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
            EnableNetBIOS=2 OverrideAddressMatch=0 EnableDhcp=0 ProbePort=0 ProbeFailureThreshold=0
            DhcpServer=255.255.255.255 DhcpAddress=0.0.0.0 DhcpSubnetMask=255.0.0.0') {
            Assert-Value $address $Name $Value
        }
        It 'give the name a <Name>' -Tag Value -ForEach (Split-Fact '
            Name=case\d+ DnsName=case\d+ DnsSuffix=failsim.test CreatingDC=\\\\.+ ObjectGUID=[\da-f]{32}') {
            $networkName.$Name | Should -Match "^$Value$"
        }
        It 'give the name a LastDNSUpdateTime' -Tag Value {
            $networkName.LastDNSUpdateTime | Should -BeGreaterThan ([datetime] '2000-01-01')
            $instance = Get-CimInstance MSCluster_Resource -Namespace root/mscluster -Filter "Name='Cluster Name'"
            $instance.PrivateProperties.LastDNSUpdateTime | Should -BeOfType datetime
        }
        It 'give the name no ResourceData' -Tag Value, Different {
            $networkName.PSObject.Properties.Name | Should -Not -Contain ResourceData
        }
        It 'give the address a <Name>' -Tag Value -ForEach (Split-Fact '
            Network=network-1 Address=[\d.]+ SubnetMask=255[\d.]+') {
            $address.$Name | Should -Match "^$Value$"
        }
        It 'give the address a <_>' -Tag Value -ForEach LeaseObtainedTime, LeaseExpiresTime {
            $address.$_ | Should -Be ([datetime]::MinValue)
        }
    }
}

# Source: techthoughts2/Diag-V, src/Tests/Unit/Get-CSVInfo.Tests.ps1.
Context 'C39 A node and a CSV of 2016' {
    BeforeAll {
        Start-Case --profile 2016
        $node, $volume = (Get-ClusterNode node-1), (Get-ClusterSharedVolume).SharedVolumeInfo[0]
    }
    It 'gives the node <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
        BuildNumber=14393 DrainStatus=NotInitiated DrainTarget=4294967295 DynamicWeight=1 MajorVersion=10
        MinorVersion=0 NeedsPreventQuorum=0 NodeHighestVersion=589832 NodeLowestVersion=589832 NodeWeight=1 State=Up
        StatusInformation=Normal') {
        Assert-Value $node $Name $Value
    }
    It 'gives the CSV <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
        FaultState=NoFaults FriendlyVolumeName=C:\ClusterStorage\Volume1 MaintenanceMode=False
        RedirectedAccess=False') {
        Assert-Value $volume $Name $Value
    }
    It 'gives the partition <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
        DriveLetterMask=0 FileSystem=CSVFS HasDriveLetter=False IsFormatted=True IsNtfs=False') {
        Assert-Value $volume.Partition $Name $Value
    }
}

# Sources: EXPRESSCLUSTER/Hyper-V, the folder LiveMigration, and a published console transcript of April 2025.
Context 'Values of 2019' -Tag Quick {
    BeforeAll {
        Start-Case --profile 2019
        Add-RunningVM web node-1
        $cluster, $quorum = (Get-Cluster), (Set-ClusterQuorum -FileShareWitness \\nas\witness)
    }

    Context 'C40 Default tables and core objects' {
        It 'shows <Value> for <Name>' -Tag Value -ForEach (Split-Fact '
            Get-Cluster=Name Get-ClusterNode=Name,State,Type Get-ClusterSharedVolume=Name,State,Node
            Get-ClusterGroup=Name,OwnerNode,State Get-ClusterResource=Name,State,OwnerGroup,ResourceType') {
            Get-Heading (& $Name) | Should -Be $Value
        }
        It 'shows two columns for Set-ClusterQuorum' -Tag Value {
            Get-Heading $quorum | Should -Be 'Cluster,QuorumResource'
            "$($quorum.QuorumResource)" | Should -Be 'File Share Witness'
        }
        It 'has the empty Available Storage offline' -Tag Value {
            (Get-ClusterGroup 'Available Storage').State | Should -Be Offline
        }
        It 'has the Cluster Group online' -Tag Value { (Get-ClusterGroup 'Cluster Group').State | Should -Be Online }
        It 'has the resource <Name>' -Tag Value -ForEach @(
            @{ Name = 'Cluster IP Address'; Type = 'IP Address'; Group = 'Cluster Group' }
            @{ Name = 'Cluster Name'; Type = 'Network Name'; Group = 'Cluster Group' }
            @{ Name = 'File Share Witness'; Type = 'File Share Witness'; Group = 'Cluster Group' }
            @{ Name = 'Storage Qos Resource'; Type = 'Storage QoS Policy Manager'; Group = 'Cluster Group' }
            @{ Name = 'Virtual Machine Cluster WMI'; Type = 'Virtual Machine Cluster WMI'; Group = 'Cluster Group' }
            @{ Name = 'Virtual Machine web'; Type = 'Virtual Machine'; Group = 'web' }
            @{ Name = 'Virtual Machine Configuration web'; Type = 'Virtual Machine Configuration'; Group = 'web' }) {
            $resource = Get-ClusterResource "$Name*"
            $resource.ResourceType.Name, $resource.OwnerGroup.Name | Should -Be $Type, $Group
        }
    }

    Context 'C41 The cluster' {
        It 'has <Name> = <Value>' -Tag Value -ForEach (Split-Fact '
            SameSubnetDelay=1000 SameSubnetThreshold=20 CrossSubnetDelay=1000 CrossSubnetThreshold=20
            PlumbAllCrossSubnetRoutes=0 ResiliencyDefaultPeriod=240 ResiliencyLevel=AlwaysIsolate
            QuarantineDuration=7200 QuarantineThreshold=3') {
            Assert-Value $cluster $Name $Value
        }
        It 'accepts 9999 as period and threshold' -Tag Value {
            $cluster.ResiliencyDefaultPeriod = $cluster.QuarantineThreshold = 9999
            (Get-Cluster).ResiliencyDefaultPeriod, (Get-Cluster).QuarantineThreshold | Should -Be 9999, 9999
        }
        It 'accepts 0 as FailoverThreshold and FailoverPeriod' -Tag Value {
            $group = Get-ClusterGroup web
            $group.FailoverThreshold = $group.FailoverPeriod = 0
            (Get-ClusterGroup web).FailoverThreshold, (Get-ClusterGroup web).FailoverPeriod | Should -Be 0, 0
        }
    }
}

Context 'Values of 2025' {
    BeforeAll {
        Start-Case --profile 2025
        $null = New-VM web -ComputerName node-1 -MemoryStartupBytes 64MB
        $role = Add-ClusterVirtualMachineRole web
        Start-VM web
    }

    # Source: Azure/AzureLocal-Supportability, as in migration.ps1.
    Context 'C07 The resource of a VM' {
        It 'has no DefaultMoveType of its own' -Tag Value {
            $parameter = Get-ClusterResource 'Virtual Machine web' | Get-ClusterParameter DefaultMoveType
            Assert-Value $parameter Value 4294967295
        }
    }

    # Source: ws2025-azure-local-demo-quickref.md, a published runbook of a four-node Azure Local lab.
    Context 'C10 A migrated VM' {
        It 'has six integration services, which are OK' -Tag Value {
            Enable-VMIntegrationService -VMName web -Name 'Guest Service Interface'
            Invoke-Step migrate web --to node-2
            ($role | Get-VM | Get-VMIntegrationService).PrimaryStatusDescription | Should -Be (, 'OK' * 6)
        }
    }

    # Source: jmaughmer/foreman_hyperv, docs/RUNBOOK.md.
    Context 'C22 The cluster' {
        It 'names a role after its VM' -Tag Value { $role.Name | Should -BeExactly web }
        It 'gives a group no VmID' -Tag Value { ($role | Select-Object VmID).VmID | Should -BeNullOrEmpty }
        It 'has no Remove-ClusterVirtualMachineRole' -Tag Value {
            (Get-Command Remove-Cluster*).Name | Should -Not -Contain Remove-ClusterVirtualMachineRole
        }
        It 'has the QuorumType Majority' -Tag Value { Assert-Value (Get-ClusterQuorum) QuorumType Majority }
        It 'has the build 26100' -Tag Value { Assert-Value (Get-ClusterNode node-1) BuildNumber 26100 }
        It 'gives an online CSV the state 2' -Tag Value { [int] (Get-ClusterSharedVolume).State | Should -Be 2 }
    }

    # Source: issue 1395 of prometheus-community/windows_exporter.
    Context 'C44 A scrape' {
        BeforeAll {
            $token = Get-Content "$env:XDG_STATE_HOME/failsim/$env:FAILSIM_CLUSTER/token"
            $address = @(Invoke-Failsim node list)[0].address
            $scrape = Invoke-RestMethod "http://${address}:7080/metrics" -NoProxy -Headers @{
                Authorization = "Bearer $token"
            }
            $samples = $scrape -split "`n" -like 'windows_mscluster_resource_owner_node{*"Virtual Machine web"*'
        }
        It 'has the metric of the owner node' -Tag Value { $samples | Should -HaveCount 3 }
        It 'has four labels' -Tag Value {
            [regex]::Matches($samples[0], '\w+(?==)').Value | Sort-Object |
                Should -Be name, node_name, owner_group, type
        }
        It 'has 1 for the owner, and 0 for each other node' -Tag Value {
            $samples.ForEach({ $_.Split(' ')[-1] }) |
                Should -Be $samples.ForEach({ $_.Contains("`"$($role.OwnerNode)`"") ? '1' : '0' })
        }
    }
}
