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

Describe 'Offloads, teams, DNS servers and firewall rules of a host' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
        $adapter = @{ Name = 'Ethernet 2'; CimSession = 'node-2' }
    }

    It '<Get> shows the effect of <Disable> and <Enable>' -ForEach @(
        @{ Get = 'Get-NetAdapterLso'; Disable = 'Disable-NetAdapterLso'; Enable = 'Enable-NetAdapterLso' }
        @{ Get = 'Get-NetAdapterQos'; Disable = 'Disable-NetAdapterQos'; Enable = 'Enable-NetAdapterQos' }
        @{ Get = 'Get-NetAdapterRdma'; Disable = 'Disable-NetAdapterRdma'; Enable = 'Enable-NetAdapterRdma' }
        @{ Get = 'Get-NetAdapterRsc'; Disable = 'Disable-NetAdapterRsc'; Enable = 'Enable-NetAdapterRsc' }
        @{ Get = 'Get-NetAdapterRss'; Disable = 'Disable-NetAdapterRss'; Enable = 'Enable-NetAdapterRss' }
        @{ Get = 'Get-NetAdapterVmq'; Disable = 'Disable-NetAdapterVmq'; Enable = 'Enable-NetAdapterVmq' }
    ) {
        function Get-State { (& $Get @adapter).PSObject.Properties.Match('*Enabled').Value | Select-Object -Unique }
        $wasEnabled = Get-State
        foreach ($isEnabled in (-not $wasEnabled), $wasEnabled) {
            & ($isEnabled ? $Enable : $Disable) @adapter
            Get-State | Should -Be $isEnabled
        }
    }

    It 'changes only the given setting of an offload' {
        $lso = Set-NetAdapterLso @adapter -IPv4Enabled $false -PassThru
        $lso.IPv4Enabled, $lso.IPv6Enabled | Should -Be $false, $true
        $rsc = Set-NetAdapterRsc @adapter -IPv6Enabled $false -PassThru
        $rsc.IPv4Enabled, $rsc.IPv6Enabled | Should -Be $true, $false
        $rss = Set-NetAdapterRss @adapter -Profile Closest -PassThru
        $rss.Profile, $rss.MaxProcessors | Should -Be Closest, 8
        Set-NetAdapterQos @adapter -Enabled $true
        (Get-NetAdapterQos Ethernet* -CimSession node-2).Enabled | Should -Be $false, $true
    }

    It 'lists a team only on its node' {
        $team = New-NetLbfoTeam single 'Ethernet 2' -CimSession node-2
        (Get-NetLbfoTeam single -CimSession node-2).Members | Should -Be 'Ethernet 2'
        Get-NetLbfoTeam -CimSession node-3 | Should -BeNullOrEmpty
        $team | Remove-NetLbfoTeam
    }

    It 'removes a member from the team of a switch, but not the last one' {
        $null = New-VMSwitch shrunk -NetAdapterName 'Ethernet 1', 'Ethernet 2' -EnableEmbeddedTeaming $true
        Remove-VMSwitchTeamMember shrunk 'Ethernet 1'
        (Get-VMSwitchTeam shrunk).NetAdapterInterfaceDescription |
            Should -Be (Get-NetAdapter 'Ethernet 2').InterfaceDescription
        { Remove-VMSwitchTeamMember shrunk 'Ethernet 2' } | Should -Throw '*leave it empty*'
        Remove-VMSwitch shrunk -Force
    }

    It 'reads back the DNS servers of an adapter in their order' {
        Set-DnsClientServerAddress 'Ethernet 2' -ServerAddresses 192.0.2.9, 192.0.2.1
        (Get-DnsClientServerAddress 'Ethernet 2').ServerAddresses | Should -Be 192.0.2.9, 192.0.2.1
        Set-DnsClientServerAddress 'Ethernet 2' -ResetServerAddresses
    }

    It 'enables and removes a firewall rule' {
        (New-NetFirewallRule -DisplayName backup -Enabled False).Enabled | Should -Be 'False'
        Enable-NetFirewallRule -DisplayName backup
        (Get-NetFirewallRule -DisplayName backup).Enabled | Should -Be 'True'
        Remove-NetFirewallRule -DisplayName backup
        (Get-NetFirewallRule).DisplayName | Should -Not -Contain backup
        { Remove-NetFirewallRule WINRM-HTTP-In-TCP } | Should -Throw '*can only be disabled*'
    }

    It 'enables the firewall rule of WinRM for remoting' {
        Disable-NetFirewallRule WINRM-HTTP-In-TCP
        (Get-NetFirewallRule WINRM-HTTP-In-TCP).Enabled | Should -Be 'False'
        Enable-PSRemoting -Force
        (Get-NetFirewallRule WINRM-HTTP-In-TCP).Enabled | Should -Be 'True'
    }
}
