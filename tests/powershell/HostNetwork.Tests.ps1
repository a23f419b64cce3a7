# What scripts configure when they prepare the network of a host. The lab has two networks.
Describe 'HostNetwork' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
    }

    It 'teams adapters, and builds a switch on the team' {
        $team = New-NetLbfoTeam pair Ethernet* -TeamingMode Lacp
        "$($team.Members) $($team.TeamingMode) $($team.Status)" | Should -Be 'Ethernet 1 Ethernet 2 Lacp Up'
        ($team | Get-NetLbfoTeamMember).OperationalStatus | Should -Be Active, Active
        { New-NetLbfoTeam other 'Ethernet 2' } | Should -Throw '*already in a team*'
        { New-NetLbfoTeam other NIC9 } | Should -Throw '*NIC9*'
        (New-VMSwitch teamed -NetAdapterName pair).NetAdapterInterfaceDescription | Should -BeLike '*Multiplexor*'
        (Get-NetAdapterBinding -ComponentID vms_pp | Where-Object Enabled).Name | Should -Be pair
        (Get-NetAdapterBinding -ComponentID ms_implat | Where-Object Enabled).Name | Should -Be $team.Members
        (Get-VMHost).InternalNetworkAdapters.Name, (Get-VMHost).ExternalNetworkAdapters.Name |
            Should -Be teamed, teamed_External
        { $team | Remove-NetLbfoTeam } | Should -Throw '*uses the team*'
        Remove-VMSwitch teamed -Force
        { Enable-NetAdapterBinding pair -ComponentID vms_pp } | Should -Throw '*Only a switch*'
        $team | Remove-NetLbfoTeam
        (Get-NetAdapter).Name | Should -Be 'Ethernet 1', 'Ethernet 2'
        Get-NetLbfoTeamMember | Should -BeNullOrEmpty
    }

    It 'maps a virtual adapter to a member of the team' {
        $null = New-VMSwitch set -NetAdapterName 'Ethernet 2' -EnableEmbeddedTeaming $true
        { Set-VMNetworkAdapterTeamMapping -ManagementOS -PhysicalNetAdapterName 'Ethernet 1' } |
            Should -Throw '*not in the team*'
        Get-VMNetworkAdapter -ManagementOS | Set-VMNetworkAdapterTeamMapping -PhysicalNetAdapterName 'Ethernet 2'
        (Get-VMNetworkAdapterTeamMapping -ManagementOS).NetAdapterName | Should -Be 'Ethernet 2'
        Remove-VMNetworkAdapterTeamMapping -ManagementOS -Name set
        Get-VMNetworkAdapterTeamMapping -ManagementOS | Should -BeNullOrEmpty
        (Get-VMSwitchTeam set).NetAdapterInterfaceGuid | Should -Be ([guid] (Get-NetAdapter 'Ethernet 2').InterfaceGuid)
        Remove-VMSwitch set -Force
    }

    It 'stores the offloads of each adapter' {
        Get-NetAdapter 'Ethernet 2' -CimSession node-3 | Enable-NetAdapterRdma
        (Get-NetAdapterRdma -CimSession node-3, node-1).Enabled | Should -Be $false, $true, $false, $false
        $queues = Set-NetAdapterVmq 'Ethernet 1' -BaseProcessorNumber 2 -Enabled $false -PassThru
        $queues.BaseProcessorNumber, $queues.Enabled, (Get-NetAdapterRss 'Ethernet 1').BaseProcessorNumber |
            Should -Be 2, $false, 0
        Disable-NetAdapterRsc 'Ethernet 1' -IPv6 -PassThru | ForEach-Object { $_.IPv4Enabled, $_.IPv6Enabled } |
            Should -Be $true, $false
        { Set-NetAdapterRdma 'Ethernet 1' -MaxProcessors 2 } | Should -Throw '*no setting*'
    }

    It 'stores the quality of service' {
        $policy = New-NetQosPolicy storage -SMB -PriorityValue8021Action 3
        $policy.Template, $policy.PriorityValue | Should -Be SMB, 3
        { New-NetQosPolicy STORAGE -Default } | Should -Throw '*exists*'
        $null = New-NetQosTrafficClass storage ETS 0, 3 -BandwidthPercentage 60
        { New-NetQosTrafficClass more ETS 0 } | Should -Throw '*are free*'
        { New-NetQosTrafficClass more ETS 5 -BandwidthPercentage 41 } | Should -Throw '*are free*'
        (Get-NetQosTrafficClass).ForEach({ "$($_.Bandwidth): $($_.Priority)" }) |
            Should -Be '40: 1 2 4 5 6 7', '60: 0 3'
        Enable-NetQosFlowControl 0, 3, 4
        Disable-NetQosFlowControl 4
        (Get-NetQosFlowControl | Where-Object Enabled).Priority | Should -Be 0, 3
        Set-NetQosDcbxSetting -Willing $false
        Set-NetQosDcbxSetting Ethernet -Willing $true
        (Get-NetQosDcbxSetting Ethernet*).Willing | Should -Be $true, $false
        Set-SmbBandwidthLimit LiveMigration 1GB
        (Get-NetQosDcbxSetting).Willing, (Get-SmbBandwidthLimit LiveMigration).BytesPerSecond | Should -Be $false, 1GB
        Remove-NetQosTrafficClass
        Get-NetQosPolicy | Remove-NetQosPolicy
        @(Get-NetQosPolicy; Get-NetQosTrafficClass).Name | Should -Be '[Default]'
    }

    It 'does not overwrite a migration network' {
        Add-VMMigrationNetwork 10.8.0.0/24 1
        Add-VMMigrationNetwork 10.9.0.0/24 2
        { Add-VMMigrationNetwork 10.9.0.0/24 3 } | Should -Throw '*exists*'
        { Set-VMMigrationNetwork 10.8.0.0/24 -NewSubnet 10.9.0.0/24 } | Should -Throw '*exists*'
        (Get-VMMigrationNetwork 10.*).Priority | Should -Be 1, 2
        Remove-VMMigrationNetwork 10.*
    }

    It 'prepares a replica server' {
        { Set-NetFirewallRule -Action Block } | Should -Throw 'Give -Name*'
        Set-NetFirewallRule -DisplayName 'Hyper-V Replica HTTP Listener*' -Enabled True
        (Get-NetFirewallRule -DisplayGroup 'Hyper-V Replica*').Enabled | Should -Be True, False
        $null = foreach ($server in '*.failsim.test', 'one.failsim.test') {
            New-VMReplicationAuthorizationEntry $server D:\replicas trusted
        }
        Remove-VMReplicationAuthorizationEntry *.failsim.test
        (Get-VMReplicationAuthorizationEntry -TrustGroup trusted).AllowedPrimaryServer | Should -Be one.failsim.test
    }
}
