# The parts of a session that only a sweep's script needs (script_host.ps1).

# Forgets what the modules have learned in the previous run. Each copy gets the same random numbers in every run.
function Initialize-SweepRun([int] $Copy) {
    Reset-GatewayConnection
    $Inner.Session = $null
    $DiskState.FreshUntil, $DiskState.IsChanged, $DiskState.HasFailed, $DriveState.IsCurrent =
        0L, $false, $false, $false
    $null = Get-Random -SetSeed $Copy
}

# Returns the value of --answer for a prompt. Without one, the script is stopped.
function Request-Answer([string] $Prompt) {
    $line = ($Prompt -replace '\s+', ' ').Trim(': '.ToCharArray())
    (Request-Reply @{ prompt = $line.Substring([math]::Max(0, $line.Length - 2000)) }).answer
}

if ($env:FAILSIM_SWEEP) {
    # No time passes for a script that has been stopped, so a sleep in its `finally` block would never end.
    Add-CommandHook -Commands Start-Sleep, sleep {
        param([Management.Automation.CommandLookupEventArgs] $lookup)
        if ([AppDomain]::CurrentDomain.GetData('Failsim.Interruption').IsCompleted) {
            $lookup.CommandScriptBlock = { throw [Management.Automation.PipelineStoppedException]::new() }
        }
    }
    $Builtins.pause = { $Host.UI.Write('Press any key to continue . . . '); $null = $Host.UI.ReadLine() }
}
