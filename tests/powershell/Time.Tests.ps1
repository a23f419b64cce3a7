# Durations follow the clock of the cluster, and not that of the computer which runs the script.
Describe 'The time of a virtual cluster' {
    BeforeAll {
        $ErrorActionPreference = 'Stop'
        $env:FAILSIM_CLUSTER = 'skipping'
        failsim --output json up --on virtual --detach --profile 2022 | Out-Null
        Invoke-Failsim time run 1h | Out-Null
        Invoke-Failsim vm create web --modelled --owner node-1 --start | Out-Null
        Enable-VMResourceMetering web
        Invoke-Failsim time run 30m | Out-Null
        Set-VM web -Notes 'A write ends the cached reads.'
    }
    AfterAll {
        Invoke-Failsim down --purge | Out-Null
        $env:FAILSIM_CLUSTER = 'lab'
    }

    It 'counts for uptimes and metering' {
        [int] ((Get-VM web).Uptime.TotalMinutes / 10) | Should -Be 3
        [int] ((Measure-VM web).MeteringDuration.TotalMinutes / 10) | Should -Be 3
        [int] ((Get-Counter '\System\System Up Time').CounterSamples.CookedValue / 600) | Should -Be 9
    }

    It 'decides which events are recent' {
        Get-ClusterLog node-1 $TestDrive -TimeSpan 20 | Select-String vm-state | Should -BeNullOrEmpty
        Get-ClusterLog node-1 $TestDrive -TimeSpan 40 | Select-String vm-state | Should -Not -BeNullOrEmpty
        Get-WinEvent -FilterXPath '*[System[TimeCreated[timediff(@SystemTime) > 1200000]]]' | Should -Not -BeNullOrEmpty
    }

    It 'passes while Move-VMStorage -Vhds copies a disk at the Speed of the slower volume' {
        $null = Invoke-Failsim volume add slow
        $null = Invoke-Failsim property set volume/slow Speed 100
        $null = Invoke-Failsim time pause
        $vm, $to = (Get-VM web), 'C:\ClusterStorage\slow\web.vhdx'
        $folder, $before, $disk = $vm.Path, $vm.Uptime, (Get-VHD $vm.HardDrives.Path)
        Move-VMStorage web -Vhds @{ SourceFilePath = $disk.Path; DestinationFilePath = $to }
        $vm.Path, $vm.HardDrives.Path | Should -Be $folder, $to
        [math]::Floor(($vm.Uptime - $before).TotalSeconds) | Should -Be ([math]::Floor($disk.FileSize / 100MB))
    }
}
