# What maintenance scripts use to watch an updating run or a drain, and to restart a node.
Describe 'Maintenance' {
    BeforeAll {
        Restore-Lab
        $ErrorActionPreference = 'Stop'
        $order = @{ NodeOrder = 'node-3', 'node-2', 'node-1'; Force = $true }
    }

    It 'shows an updating run, refuses a second one, and cancels it after the current node' {
        "$(Get-CauRun)", [bool] (Get-CauRun) | Should -Be RunNotInProgress, $false
        $null = Invoke-Failsim property set cluster AvailableUpdates KB7
        Set-Content "$TestDrive/watch.ps1" {
            (Get-CauRun).NodeStatusNotifications.Status > "$PSScriptRoot/seen"
            try { Invoke-CauRun -Force -ErrorAction Stop } catch { "$_" > "$PSScriptRoot/refusal" }
            Stop-CauRun -Force
        }
        { Invoke-CauRun @order -PostUpdateScript "$TestDrive/watch.ps1" } | Should -Throw '*was canceled*'
        Get-Content "$TestDrive/seen" | Should -Be Resuming, Waiting, Waiting
        Get-Content "$TestDrive/refusal" | Should -BeLike '*already in progress*'
        $report = Get-CauReport -Report (Get-CauReport -Last)
        $report.Status | Should -Be Canceled
        $report.ClusterResult.NodeResults.ForEach({ "$($_.Status)$($_.InstallResults)" }) |
            Should -Be SucceededKB7, Skipped, Skipped
    }

    It 'stays locked when a coordinator dies, until <Way>' -ForEach @(
        @{ Way = 'it is recovered'; Unlock = { Invoke-CauRun -ForceRecovery -Force } }
        @{ Way = 'an hour has passed'; Unlock = {
                & (Get-Module ClusterAwareUpdating) {
                    $run = Get-ActiveRun (Get-Connection)
                    foreach ($node in Get-ClusterNode) {
                        Set-Record $node CauRun $run.Key @{ UpdatedAt = $run.Fields.UpdatedAt - 3601000 }
                    }
                }
            }
        }) {
        $null = Invoke-Failsim property set cluster AvailableUpdates KB8
        Set-Content "$TestDrive/die.ps1" '[Environment]::Exit(9)'
        pwsh -NoProfile -Command "Invoke-CauRun -Force -PreUpdateScript $TestDrive/die.ps1"
        $LASTEXITCODE, (Get-CauReport -Last).Status | Should -Be 9, InProgress
        { Invoke-CauRun -Force } | Should -Throw '*already in progress*'
        & $Unlock
        $null = Invoke-Failsim property set cluster AvailableUpdates ''
        $null = Invoke-CauRun -Force
        (Get-CauReport)[-2, -1].Status | Should -Be Failed, Succeeded
    }

    It 'counts the bytes of a live migration at both ends' {
        function Get-Total([string] $Node, [string] $Counter) {
            (Get-NetAdapterStatistics -CimSession $Node | Measure-Object $Counter -Sum).Sum
        }
        $sent, $received = (Get-Total node-1 SentBytes), (Get-Total node-2 ReceivedBytes)
        $null = Move-ClusterVirtualMachineRole web -Node node-2
        $bytes = (Invoke-Failsim object show migration web).bytes_sent
        $bytes | Should -BeGreaterThan 0
        ((Get-Total node-1 SentBytes) - $sent), ((Get-Total node-2 ReceivedBytes) - $received) |
            Should -Be $bytes, $bytes
    }

    It 'restarts a computer through WMI' {
        $before = (Invoke-Failsim node list)[2].incarnation
        (Get-WmiObject Win32_OperatingSystem -ComputerName node-3).Win32Shutdown(3).ReturnValue | Should -Be 87
        $call = @{ Class = 'Win32_OperatingSystem'; ComputerName = 'node-3' }
        (Invoke-WmiMethod @call -Name Win32Shutdown -ArgumentList 6).ReturnValue | Should -Be 0
        Wait-Until {
            $node = (Invoke-Failsim node list)[2]
            $node.incarnation -ne $before -and $node.state.name -eq 'Up'
        }
    }
}
