# Started by `run`: one cluster for the tests of a run.
param([string] $Pester, [string] $File, [string] $Pattern)
Set-StrictMode -Version 3

Import-Module $Pester, FailoverClusters, Hyper-V, ClusterAwareUpdating, "$PSScriptRoot/lab.psm1" -ErrorAction Stop
if ((Get-Command Restart-Computer, Stop-Computer).CommandType -ne 'Function') {
    throw 'A test would stop this machine.'
}
$isObserved = $File -eq 'Observed.Tests.ps1'  # Each of its cases starts a cluster of its own.
if (-not $isObserved) { Start-Lab }
$result = Invoke-Pester -Configuration @{
    Run    = @{ Path = "$PSScriptRoot/$File"; PassThru = $true }
    Filter = $env:TEST_TAG ? @{ Tag = $env:TEST_TAG } : @{ FullName = $Pattern }
    Output = @{ Verbosity = 'Detailed' }
}
# Once more at the end, which is all that a report of a long run keeps.
foreach ($test in $result.Failed.Where({ $_.ErrorRecord }) + $result.FailedBlocks) {
    $frames = "$($test.ErrorRecord.ScriptStackTrace)" -split "`n" -notmatch 'Pester\.(psm1|ScriptScope)'
    $frames, "[-] $($test.ExpandedPath)", "$($test.ErrorRecord)"
}
if ($isObserved) { & "$PSScriptRoot/count_facts.ps1" $result.Tests -IsPartial:([bool] $env:OBSERVED) }
exit [int] ($result.Result -ne 'Passed' -or $result.PassedCount -eq 0)
