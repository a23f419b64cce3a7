# One cluster for the file, reset for each test. Needs failsim on the PATH, and its modules on PSModulePath.
BeforeAll {
    $ErrorActionPreference = 'Stop'
    $PSNativeCommandUseErrorActionPreference = $true  # a verb that fails, fails the test
    Import-Module FailoverClusters
    $directory = Join-Path $TestDrive cluster
    function Invoke-Failsim { $null = failsim --dir $directory --output json @args }

    Invoke-Failsim up --detach
    $env:FAILSIM_CLUSTER = $directory
}

AfterAll {
    Invoke-Failsim down --purge
    $env:FAILSIM_CLUSTER = $null
}

Describe 'A node with a VM' {
    BeforeEach {
        Invoke-Failsim reset
        Invoke-Failsim vm create web --modelled --memory 16MiB --owner node-1 --start
    }

    It 'is empty after a drain' {
        Suspend-ClusterNode node-1 -Drain -Wait
        (Get-ClusterGroup web).OwnerNode.Name | Should -Not -Be node-1
    }

    It 'keeps it when the migration fails' {
        Invoke-Failsim fault inject answer migrate error=21502
        { Move-ClusterVirtualMachineRole web -Node node-2 -ErrorAction Stop } | Should -Throw '*21502*'
        (Get-ClusterGroup web).OwnerNode.Name | Should -Be node-1
    }
}
