# Each wait must take exactly its virtual time. tests/powershell/CommandTime.Tests.ps1 runs this.
$ErrorActionPreference = 'Stop'

function Assert-Duration([double] $Seconds, [scriptblock] $Wait, [double] $Tolerance = 0) {
    # Get-Date comes first, because PowerShell sleeps in its first search for a command if it has no module cache yet.
    $date, $watch, $ticks = (Get-Date), [Diagnostics.Stopwatch]::StartNew(), [Environment]::TickCount64
    $null = & $Wait
    $seen = $watch.ElapsedMilliseconds, ([Environment]::TickCount64 - $ticks),
        ([datetime]::Now - $date).TotalMilliseconds
    if ($seen.Where({ [math]::Abs($_ / 1000 - $Seconds) -gt $Tolerance })) { throw "{$Wait} took $seen ms." }
}

Assert-Duration 70 { Start-Sleep 70 }
Assert-Duration 0.25 { Start-Sleep -Milliseconds 250 }
Assert-Duration 20 { [Threading.Thread]::Sleep(20000) }
Assert-Duration 15 { [Threading.Tasks.Task]::Delay(15000).Wait() }
Assert-Duration 0 { 1..2000 | ConvertTo-Json | ConvertFrom-Json; [GC]::Collect(); [GC]::WaitForPendingFinalizers() }
Assert-Duration 30 { 10, 30, 20 | ForEach-Object -Parallel { Start-Sleep $_ } }
$job = Start-Job { Start-Sleep 40 }
Assert-Duration 10 { Wait-Job $job -Timeout 10 }
Assert-Duration 30 { Wait-Job $job } -Tolerance 1
Assert-Duration 30 { for ($end = [datetime]::Now.AddSeconds(30); [datetime]::Now -lt $end) { } } -Tolerance 1
'All waits are right.'
