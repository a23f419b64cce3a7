# PowerShell as the command of `failsim run`, outside the sandbox.
Describe 'A command in virtual time' {
    It 'waits on the clock of the cluster, and stops at a prompt that has no answer' {
        $command = "& '$PSScriptRoot/../e2e/clocks/waits.ps1'; " +
            'Set-Variable verb Drain -Confirm; $node = Read-Host Node; ' +
            'while ($true) { Read-Host "$verb $node by hand" }'
        $options = '--on', 'virtual', '-n', 1, '--report', $TestDrive, '--answer', 'node=HV02', '--answer', 'verb=Y'
        $run = failsim --output json run @options -- pwsh -NoProfile -Command $command | ConvertFrom-Json
        $run.outcome | Should -Be asked-operator
        $run.prompt | Should -Be 'Drain HV02 by hand'
        $run.duration_ms | Should -BeGreaterThan 200000
    }
}
