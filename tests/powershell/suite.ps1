# Started by `run`: one cluster for the tests of a run.
param([string] $Pester, [string] $File, [string] $Pattern)
Set-StrictMode -Version 3

Import-Module $Pester, FailoverClusters, Hyper-V, ClusterAwareUpdating, "$PSScriptRoot/lab.psm1" -ErrorAction Stop
if ((Get-Command Restart-Computer, Stop-Computer).CommandType -ne 'Function') {
    throw 'A test would stop this machine.'
}
Start-Lab
$result = Invoke-Pester -Configuration @{
    Run    = @{ Path = "$PSScriptRoot/$File"; PassThru = $true }
    Filter = @{ FullName = $Pattern }
    Output = @{ Verbosity = 'Detailed' }
}
# Once more at the end, which is all that a report of a long run keeps.
foreach ($test in $result.Failed.Where({ $_.ErrorRecord }) + $result.FailedBlocks) {
    $frames = "$($test.ErrorRecord.ScriptStackTrace)" -split "`n" -notmatch 'Pester\.(psm1|ScriptScope)'
    $frames, "[-] $($test.ExpandedPath)", "$($test.ErrorRecord)"
}
# The tests of observed/ have the kind of their fact as the first tag.
foreach ($kind in $result.Tests.Where({ $_.Executed -and $_.Tag }) | Group-Object { $_.Tag[0] }) {
    $equal = $kind.Group.Where({ $_.Passed -and 'Different' -notin $_.Tag })
    "$($kind.Name): $($equal.Count) of $($kind.Count) facts are equal."
}
exit [int] ($result.Result -ne 'Passed' -or $result.PassedCount -eq 0)
