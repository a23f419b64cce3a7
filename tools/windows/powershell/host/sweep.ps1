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
function Request-Answer([string] $Prompt, [bool] $IsSecret) {
    Add-MissingFromError $global:Error
    $line = ($Prompt -replace '\s+', ' ').Trim(': '.ToCharArray())
    (Request-Reply @{ prompt = $line.Substring([math]::Max(0, $line.Length - 2000)); is_secret = $IsSecret }).answer
}

# Ends the script as the end of its process would. A powershell.exe that the script has called ends alone.
function Exit-Script([int] $Code) {
    if ($Host.InstanceId -ne [AppDomain]::CurrentDomain.GetData('Failsim.ScriptHost') -and
        $Host.Name -eq 'ConsoleHost') {
        $Host.SetShouldExit($Code)
        throw [Management.Automation.PipelineStoppedException]::new()
    }
    Add-MissingFromError $global:Error
    Request-Reply @{ exit = $Code; is_abrupt = $true }
}

# Returns { Delay, Job }. A single call of PowerShell becomes the job itself, so that each line of output gets its time.
function ConvertFrom-StartupTask([xml] $Task) {
    $actions = @(Get-TaskAction $Task)
    $job = @{ script = "exit (& (Get-Module windows) { Invoke-TaskAction $(ConvertTo-Literal $Task.OuterXml) })" }
    if ($actions.Count -eq 1) {
        $program, $words = $actions[0].Execute.Trim('"'), $actions[0].Arguments
        $job = @{ cmd = "`"$program`" $words" }
        if ($program -match '(^|\\)(powershell|pwsh)(\.exe)?\z') {
            try { $job = ConvertTo-Job @(Split-Argument (Expand-Variable $words)) '' }
            catch [FormatException] { $job = @{ script = "throw $(ConvertTo-Literal $_.Exception.Message)" } }
        }
    }
    $job.folder = Expand-Variable ($actions[0].WorkingDirectory ? $actions[0].WorkingDirectory : '%windir%\System32')
    @{ Delay = Get-StartupDelay $Task; Job = $job }
}

if ($env:FAILSIM_SWEEP) {
    # No time passes for a script that has been stopped, so a sleep in its `finally` block would never end.
    Add-CommandHook -Commands Start-Sleep, sleep {
        param([Management.Automation.CommandLookupEventArgs] $lookup)
        if ([AppDomain]::CurrentDomain.GetData('Failsim.Interruption').IsCompleted) {
            $lookup.CommandScriptBlock = { throw [Management.Automation.PipelineStoppedException]::new() }
        }
    }
    # On Windows, a process that Stop-Process has ended exits with -1.
    Add-CommandHook -Commands Stop-Process, kill, spps {
        if ([AppDomain]::CurrentDomain.GetData('Failsim.ScriptHost') -and
            (Get-CallingStatement) -match '^[\w-]+(\s+-(Id|Force))*\s+\$PID(\s+-Force)?\s*\z') { Exit-Script -1 }
    }
    $Builtins.pause = { $Host.UI.Write('Press any key to continue . . . '); $null = $Host.UI.ReadLine() }
}
