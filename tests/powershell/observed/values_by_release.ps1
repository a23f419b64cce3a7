# These tests are not published facts. They check the values that cmdlets and WMI show in every Windows profile.

Context 'The values of a release' {
    It 'shows the versions of <Release> in cmdlets and WMI only' -ForEach @(
        @{ Release = '2012R2'; Level = 8; Version = 533888; Cache = 0; Resources = 2; Table = 'Name,ID,State' }
        @{ Release = '2016'; Level = 9; Version = 589832; Cache = 0; Resources = 4; Table = 'Name,ID,State' }
        @{ Release = '2019'; Level = 10; Version = 655363; Cache = 1024; Resources = 4; Table = 'Name,State,Type' }
        @{ Release = '2022'; Level = 11; Version = 720900; Cache = 1024; Resources = 4; Table = 'Name,State,Type' }
        @{ Release = '2025'; Level = 12; Version = 786438; Cache = 1024; Resources = 4; Table = 'Name,State,Type' }) {
        Start-Case --profile $Release --nodes 1
        $wmi = @{ Namespace = 'root/mscluster' }
        foreach ($cluster in (Update-ClusterFunctionalLevel -Force), (Get-CimInstance MSCluster_Cluster @wmi)) {
            $cluster.ClusterFunctionalLevel, $cluster.BlockCacheSize | Should -Be $Level, $Cache
        }
        ((Get-ClusterNode), (Get-CimInstance MSCluster_Node @wmi)).NodeHighestVersion | Should -Be $Version, $Version
        Get-ClusterResource | Should -HaveCount $Resources
        Get-Heading (Get-ClusterNode) | Should -Be $Table
        Get-Heading (Invoke-Command node-1 { Get-ClusterSharedVolume }) | Should -BeLike 'Name,State,Node*'
        Assert-Condition "property(cluster/ClusterFunctionalLevel).value == $((Invoke-Failsim version).store_format)"
    }

    It 'has enumerations that equal their numbers, and takes both forms' {
        Start-Case --profile 2025
        $cluster = Get-Cluster
        $cluster.ResiliencyLevel -eq 2 -and $cluster.EnableSharedVolumes -eq 1 | Should -BeTrue
        foreach ($value in 1, 'AlwaysIsolate', ($cluster.ResiliencyLevel - 1)) {
            $cluster.ResiliencyLevel = $value
            $cluster.ResiliencyLevel -eq $value | Should -BeTrue
        }
        $group = Get-ClusterGroup 'Cluster Group'
        Assert-Value (Get-CimInstance MSCluster_Cluster -Namespace root/mscluster) ResiliencyLevel 1
        "$($group.StatusInformation)" | Should -Be 0
        $group.LockedFromMoving = 1
        Assert-Value $group StatusInformation Locked
    }

    It 'takes the further core resources through a reset, an export and an import' {
        Start-Case --profile 2025
        $name = 'Virtual Machine Cluster WMI'
        { Invoke-Step vm create 'cluster wmi' --modelled } | Should -Throw '*core resource*'
        Stop-ClusterResource $name | Get-ClusterParameter | Should -BeNullOrEmpty
        (Get-ClusterResource 'Storage Qos Resource').RestartThreshold = 5
        failsim export > "$TestDrive/changed.yaml"
        Invoke-Step reset
        (Get-ClusterResource $name).State | Should -Be Online
        Start-Case --import "$TestDrive/changed.yaml"
        (Get-ClusterResource $name).State | Should -Be Offline
        (failsim export) -notlike 'name:*' | Should -Be ((Get-Content "$TestDrive/changed.yaml") -notlike 'name:*')
    }
}
