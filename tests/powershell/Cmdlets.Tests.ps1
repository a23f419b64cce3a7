# What the scripts do not show: errors, odd names, and changes behind the back of a script.
Describe 'Cmdlets' {
    BeforeAll { Restore-Lab }

    It 'write one error for <Call>' -ForEach @(
        @{ Call = { Get-ClusterGroup -VMId (New-Guid) }; Id = 'PSArgument,*.PowerShell.GetClusterGroupCommand' }
        @{ Call = { Get-VM old }; Id = 'InvalidParameter,Microsoft.HyperV.PowerShell.Commands.GetVM' }
        @{ Call = { Get-VM -Id (New-Guid) }; Id = 'ObjectNotFound,Microsoft.HyperV.PowerShell.Commands.GetVM' }
        @{ Call = { Get-VM web -ComputerName node-9 }; Id = 'ClusterObjectNotFound,*' }
        @{ Call = { Get-ClusterGroup web | Get-VM -ComputerName node-2 }; Id = 'InvalidParameter,*' }
        @{ Call = { Get-VMSnapshot none }; Id = 'InvalidParameter,*' }
        @{ Call = { Get-VHD -Path a.vhdx }; Id = 'ObjectNotFound,*.GetVHD' }
        @{ Call = { New-VHD a.vhdx 11TB -Fixed }; Id = 'OperationFailed,*.NewVhd'; Cause = 'ERROR_DISK_FULL' }
        @{ Call = { Set-VM web -MemoryStartupBytes 1GB }; Id = 'InvalidState,*.SetVM' }
        @{ Call = { Set-VM web -DynamicMemory }; Id = 'InvalidState,*.SetVM' }
        @{ Call = { Add-VMNetworkAdapter web -StaticMacAddress 12 }; Id = 'InvalidParameter,*' }
        @{ Call = { Remove-VMHardDiskDrive web }; Id = 'InvalidParameter,*' }
        @{ Call = { Restore-VMSnapshot none web }; Id = 'InvalidParameter,*' }
        @{ Call = { Resume-ClusterNode node-1 }; Id = 'Resume-ClusterNode,*'; Cause = 'ERROR_*_NODE_NOT_PAUSED' }
        @{ Call = { Start-ClusterNode '--help' }; Id = 'ClusterObjectNotFound,*'; Cause = 'ERROR_*_NODE_NOT_FOUND' }
        @{ Call = { Stop-ClusterGroup }; Id = 'PSArgument,*' }
        @{ Call = { Get-Cluster | Stop-ClusterGroup }; Id = 'PSArgument,*' }
        @{ Call = { Stop-ClusterGroup -InputObject $null }; Id = 'ClusterObjectNotFound,*' }
        @{ Call = { Stop-ClusterNode -Name $null }; Id = 'ClusterObjectNotFound,*' }
        @{ Call = { Remove-ClusterGroup shop -RemoveResources }; Id = 'NotConfirmed,*' }
        @{ Call = { Remove-ClusterGroup web -Force }; Id = 'Remove-ClusterGroup,*'; Cause = 'ERROR_DIR_NOT_EMPTY' }
        @{ Call = { Set-ClusterResourceDependency site '[disk] or [site]' }
            Id = 'Set-ClusterResourceDependency,*'; Cause = 'ERROR_CIRCULAR_DEPENDENCY' }
        @{ Call = { New-VMSwitch 'a;b' }; Id = 'InvalidParameter,*' }
        @{ Call = { Remove-ClusterFaultDomain -Id none }; Id = 'ClusterObjectNotFound,*' }
        @{ Call = { Get-ClusterParameter }; Id = 'PSArgument,*' }
        @{ Call = { Get-CimInstance Win32_Fan }; Id = 'NotSimulated,*' }
        @{ Call = { Get-CimInstance Win32_Service -Filter 'Name = $(1)' }; Id = 'InvalidQuery,*' }
        @{ Call = { Restart-Service Fax }; Id = 'NoServiceFoundForGivenName,*' }
    ) {
        $global:Error.Clear()
        $written = @(& $Call 2>&1)
        $written | Should -HaveCount 1
        $written[0].FullyQualifiedErrorId | Should -BeLike $Id
        if ($_['Cause']) { $written[0].ErrorDetails.RecommendedAction | Should -BeLike "${Cause}: *" }
        $global:Error.Count | Should -Be 1
    }

    It 'leave no differencing disk behind if its size is refused' {
        $null = New-VHD parent.vhdx 1GB
        { New-VHD child.vhdx -ParentPath parent.vhdx -SizeBytes 65TB -ErrorAction Stop } | Should -Throw '*64TB*'
        (Invoke-Failsim object list disk).path -like '*child.vhdx' | Should -BeNullOrEmpty
    }

    It 'wait for a service only as long as the timeout says' {
        $service = Get-Service WinRM | Add-Member Refreshes 0 -PassThru |
            Add-Member ScriptMethod Refresh { $this.Refreshes++ } -Force -PassThru
        { $service.WaitForStatus('Stopped', [timespan]::Zero) } | Should -Throw '*not Stopped*'
        $service.Refreshes | Should -BeIn 1, 2
    }

    It 'refuse to assign <Property> of the object of <Call>' -ForEach @(
        @{ Call = { Get-ClusterNode node-1 }; Property = 'Name' }
        @{ Call = { Get-VM web }; Property = 'Name' }
        @{ Call = { Get-VM web }; Property = 'Id' }
        @{ Call = { Get-VMProcessor web }; Property = 'Name' }
        @{ Call = { Get-VMProcessor web }; Property = 'Count' }
    ) {
        $object = & $Call
        $before = $object.$Property
        $before | Should -Not -BeNullOrEmpty
        { $object.$Property = 'other' } | Should -Throw
        $object.$Property | Should -Be $before
    }

    It 'rename the object of <Call> when its Name is assigned' -ForEach @(
        @{ Call = { Get-ClusterGroup shop }; List = 'group' }
        @{ Call = { Get-ClusterResource disk }; List = 'resource' }
        @{ Call = { Get-ClusterNetwork network-2 }; List = 'network' }
    ) {
        $object = & $Call
        $before = $object.Name
        $object.Name = 'other'
        try {
            (Invoke-Failsim $List list).name | Should -Contain other
            "$object $($object.State)" | Should -Match '^other (Online|Up)$'
            { $object.Name = $List -eq 'group' ? 'WEB' : '' } | Should -Throw
        }
        finally { $object.Name = $before }
        (Invoke-Failsim $List list).name | Should -Not -Contain other
    }

    It 'set the role and the metric of a network' {
        $network = Get-ClusterNetwork network-2
        try {
            $network.Role = 'Cluster'
            $network.Metric = 900
            "$($network.Role) $($network.Metric) $($network.AutoMetric)" | Should -Be 'Cluster 900 False'
        }
        finally {
            $network.Role = 3
            $network.AutoMetric = $true
        }
        $network.Metric | Should -Be 70385
    }

    It 'keep alternative providers, and the possible owners of one resource' {
        $spare = Add-ClusterResource spare -Group shop -ResourceType 'IP Address'
        try {
            $null = Set-ClusterResourceDependency site '[disk] or [spare]'
            (Get-ClusterResourceDependency site).DependencyExpression | Should -Be '([disk] or [spare])'
            $spare | Set-ClusterOwnerNode node-2, node-3
            "$(($spare | Get-ClusterOwnerNode).OwnerNodes)" | Should -Be 'node-2 node-3'
            (Get-ClusterResource site | Get-ClusterOwnerNode).OwnerNodes | Should -HaveCount 3
        }
        finally {
            $null = Set-ClusterResourceDependency site '[disk]'
            $spare | Remove-ClusterResource -Force
        }
    }

    It 'show a cloud witness as a resource of the Cluster Group' {
        try {
            $quorum = Set-ClusterQuorum -CloudWitness -AccountName store -AccessKey key -WarningAction Ignore
            "$($quorum.QuorumResource) $($quorum.QuorumResource.OwnerGroup)" | Should -Be 'Cloud Witness Cluster Group'
            ($quorum.QuorumResource | Get-ClusterParameter AccountName).Value | Should -Be store
        }
        finally { $null = Set-ClusterQuorum -NoWitness }
    }

    It 'act on the group of an object whose Name a script has replaced' {
        $group = Get-ClusterGroup shop | Add-Member Name web -Force -PassThru
        try {
            $null = $group | Stop-ClusterGroup
            (Get-ClusterGroup shop).State | Should -Be Offline
            (Get-ClusterGroup web).State | Should -Be Online
        }
        finally { Restore-Lab }
    }

    It 'go on after a name that is missing' {
        "$(Get-ClusterGroup web, none, 'd*', 'x*' -ErrorAction SilentlyContinue -ErrorVariable problems)" |
            Should -Be 'web db'
        $problems.TargetObject | Should -Be 'none'
    }

    It 'take an id of zeros as no filter' { Get-ClusterGroup -VMId ([guid]::Empty) | Should -HaveCount 6 }

    It 'give the number of an error as HRESULT' {
        (Resume-ClusterNode node-1 2>&1).Exception.HResult | Should -Be (0x80070000 + 5058)
    }

    It 'keep the name <_> as text' -ForEach 'a&b #1 [x] %41+(''1) é', 'Keys', 'Count' {
        $group = Add-ClusterGroup $_
        $group.Description = '2026-01-02T03:04:05Z'
        (Invoke-Failsim group show $_).name | Should -BeExactly $_
        (Get-ClusterGroup $_).Description | Should -BeExactly '2026-01-02T03:04:05Z'
        Remove-ClusterGroup $_ -Force
        (Invoke-Failsim group list).name | Should -Not -Contain $_
    }

    It 'write what the command line reads' {
        $resource = Get-ClusterResource 'Virtual Machine old'
        $resource |
            Set-ClusterParameter -Multiple @{ CheckHeartbeat = $true; DefaultMoveType = 0xFFFFFFFF } -ErrorAction Stop
        (Invoke-Failsim property get vm/old CheckHeartbeat).value | Should -Be 1
    }

    It 'select by <Where>' -ForEach @(
        @{ Where = "ElementName like 'w_%'"; Names = 'web' }
        @{ Where = 'ElementName = "db" or EnabledState > 2 and ElementName <> "db"'; Names = 'db old' }
    ) {
        $query = "select ElementName from Msvm_ComputerSystem where $Where"
        "$((gcim -Namespace root/virtualization/v2 -Query $query -ComputerName node-1, node-3).ElementName)" |
            Should -Be $Names
    }

    It 'pass values and errors through Invoke-Command' {
        $text = '$(throw 1)'
        Failsim\Invoke-Command node-2 { "<$using:text>" } | Should -Be '<$(throw 1)>'
        Failsim\Invoke-Command { $args } -ArgumentList 7 | Should -Be 7
        { Failsim\Invoke-Command node-2 { Get-VM web } -ErrorAction Stop } | Should -Throw '*unable to find*'
        $env:COMPUTERNAME | Should -Be 'node-1'
    }

    It 'show ids as text and lists as lists in JSON' {
        $vm = Get-VM web | Select-Object Id, NetworkAdapters | ConvertTo-Json | ConvertFrom-Json
        $vm.Id | Should -Be (Invoke-Failsim vm show web).vm_id
        $vm.NetworkAdapters[0].VMName | Should -Be 'web'
        Get-ClusterGroup web | Select-Object ProviderNames | ConvertTo-Json -Compress |
            Should -Be '{"ProviderNames":[]}'
    }

    It 'keep their properties inside a table in JSON' {
        $result = ConvertTo-Json @{ node = Get-ClusterNode node-2 } -WarningAction Ignore | ConvertFrom-Json
        $result.node.Id | Should -Be 2
    }

    It 'create a CIM instance only on the client' {
        (New-CimInstance Win32_Service @{ Name = 'a' } -ClientOnly).Name | Should -Be a
        { New-CimInstance Win32_Environment -ErrorAction Stop } | Should -Throw '*Only -ClientOnly*'
    }

    It 'export no token' {
        $token = Get-Content "$env:XDG_STATE_HOME/failsim/lab/token"
        $exported = (Get-Cluster | ConvertTo-Json), (Get-Cluster | ConvertTo-CliXml)
        $exported | Should -Match 'SameSubnetDelay'
        $exported | Should -Not -Match $token
    }

    It 'follow a failover, and start a node when the quorum is lost' {
        $web = Get-VM web
        Invoke-Failsim node kill node-1
        Wait-Until { $web.ComputerName -in 'node-2', 'node-3' -and $web.State -eq 'Running' }
        Failsim\Test-Connection node-1, node-2 -Quiet | Should -Be $false, $true
        { Get-VM -ErrorAction Stop } | Should -Throw -ErrorId 'ComputerDown,*'
        Get-Service ClusSvc -ComputerName node-2 | Stop-Service -ErrorAction Stop
        { Get-ClusterNode -ErrorAction Stop } | Should -Throw 'The cluster service is not running.*'
        (Get-Service ClusSvc -ComputerName node-3).Status | Should -Be 'Stopped'
        { Start-ClusterNode node-1 -ErrorAction Stop } | Should -Throw '*does not answer*'
        (Start-ClusterNode node-2).State | Should -BeIn 'Joining', 'Up'
        Invoke-Failsim node start node-1
        Wait-Until { @(Get-ClusterGroup | Where-Object State -eq Online).Count -eq 4 }
    }
}

Describe 'Core groups' {
    It 'are listed with their types, name and address' {
        (Get-ClusterGroup).Where({ $_.IsCoreGroup }).ForEach({ "$_ $($_.GroupType) $($_.State)" }) |
            Should -Be 'Available Storage AvailableStorage Offline', 'Cluster Group Cluster Online'
        (Get-ClusterResource 'Cluster Name' | Get-ClusterParameter Name).Value | Should -Be 'lab'
        (Get-ClusterResource 'Cluster IP Address' | Get-ClusterParameter Address).Value | Should -BeLike '127.*.250'
        $resource = Get-CimInstance -Namespace root/mscluster MSCluster_Resource -Filter "Type = 'Network Name'"
        $resource.PrivateProperties.Name | Should -Be 'lab'
        (Move-ClusterGroup 'Cluster Group' -Node node-3).OwnerNode | Should -Be 'node-3'
    }

    It 'take resources of other types' {
        $resource = Add-ClusterResource spooler -Group 'Cluster Group' -ResourceType 'Generic Service'
        $resource | Set-ClusterParameter ServiceName Spooler -ErrorAction Stop
        ($resource | Get-ClusterParameter).ForEach({ "$($_.Name)=$($_.Value)" }) | Sort-Object |
            Should -Be 'ServiceName=Spooler', 'StartupParameters=', 'UseNetworkName=0'
        $resource | Remove-ClusterResource -Force -ErrorAction Stop
    }
}

Describe 'Pipelines' {
    BeforeAll { Restore-Lab }

    It 'read no list of groups, resources or VMs for one object' {
        $core = (Get-Module core -All)[0]
        $group = Get-ClusterGroup web
        $cache = & $core { param([object] $object) (Get-Origin $object).Connection.Cache } $group
        $calls = { Get-ClusterGroup WEB }, { $group | Get-VM }, { $group | Get-ClusterResource },
            { Get-ClusterResource 'Virtual Machine web' | Get-VM }
        $states = foreach ($call in $calls) {
            "$((& $call).State)"
            $cache.Keys -match '^all (ClusterGroup|ClusterResource|VirtualMachine)$' | Should -BeNullOrEmpty
        }
        $states | Should -Be 'Online', 'Running', 'Online Online', 'Running'
    }

    It 'pass over a group without a VM, and leave no error' {
        $global:Error.Clear()
        (Get-ClusterGroup | Get-VM).Name | Should -Be 'db', 'old', 'web'
        $global:Error.Count | Should -Be 0
    }

    It 'give <_> nothing to return if they are empty' -ForEach @(
        'Get-NetAdapter', 'Get-Service', 'Get-WindowsFeature', 'Get-ClusterFaultDomain', 'Get-VMHostNumaNode'
    ) {
        & $_ | Should -Not -BeNullOrEmpty
        @() | & $_ | Should -BeNullOrEmpty
    }

    It 'keep the computer of an object' {
        $adapter = Get-NetIPAddress -CimSession node-2 -InterfaceAlias 'Ethernet 2' | Get-NetAdapter
        "$($adapter.PSComputerName) $($adapter.Name)" | Should -Be 'node-2 Ethernet 2'
        (Get-Service WinRM -ComputerName node-3 | Get-Service).MachineName | Should -Be 'node-3'
        (Invoke-Command node-1, node-2 { 7; $false }).ForEach({ "$($_.PSComputerName)=$_/$([bool] $_)" }) |
            Should -Be 'node-1=7/True', 'node-1=False/False', 'node-2=7/True', 'node-2=False/False'
        $false.PSObject.Properties['PSComputerName'] | Should -BeNullOrEmpty
    }

    It 'take the first argument of a move as the node' {
        (Get-ClusterGroup shop | Move-ClusterGroup node-3).OwnerNode | Should -Be 'node-3'
        (Get-ClusterGroup web | Move-ClusterVirtualMachineRole node-3).OwnerNode | Should -Be 'node-3'
        (Get-ClusterSharedVolume | Move-ClusterSharedVolume node-3).OwnerNode | Should -Be 'node-3'
        (Get-ClusterGroup shop | Move-ClusterGroup shop).OwnerNode | Should -BeIn 'node-1', 'node-2'
    }
}

Describe 'Monitors' {
    It 'find the WMI properties that they read' {
        $cluster = @{ Namespace = 'root/mscluster' }
        (Get-CimInstance Msvm_VirtualSystemManagementService -Namespace root/virtualization/v2).Status | Should -Be 'OK'
        (Get-CimInstance MSCluster_Cluster @cluster).EnableSharedVolumes | Should -Be 1
        $volume = Get-CimInstance MSCluster_Resource @cluster -Filter 'IsClusterSharedVolume = TRUE'
        $volume.PendingTimeout, $volume.RestartAction | Should -Be 180000, 2
    }
}
