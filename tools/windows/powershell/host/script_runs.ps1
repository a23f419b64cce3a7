# Runs a sweep's script again and again. While the script runs, this file never waits with a timeout, because that would
# let virtual time pass.

function Open-Output([IO.FileAccess] $Access) {
    [IO.FileStream]::new([Microsoft.Win32.SafeHandles.SafeFileHandle]::new(1, $false), $Access, 0)
}

function Send-News([hashtable] $News) {
    $null = Use-Channel { param([hashtable] $channel) Write-Message $channel $News }
}

function Invoke-AttachedJob([hashtable] $Session, [hashtable] $Job) {
    Invoke-Job $Session $Job ([IO.Stream]::Null) { param([hashtable] $piece) $terminal.Write($piece.stderr) }
}

# Returns the exit code of the task's last action.
function Invoke-StartupTask([hashtable] $Session, [hashtable] $Job) {
    $task = Invoke-InRunspace $Session.Runspace 'windows\ConvertFrom-StartupTask @args' $Job.task
    if ($Job.interruption.Wait($task.Delay)) { return 1 }
    Invoke-AttachedJob $Session ($task.Job + @{ environment = $Job.environment; interruption = $Job.interruption })
}

# Resets the static state of PowerShell and .NET that scripts commonly change.
function Reset-StaticState {
    [Console]::OutputEncoding, [Net.ServicePointManager]::SecurityProtocol = $FirstEncoding, 'SystemDefault'
    [Management.Automation.Job].GetField('s_jobIdSeed', 'NonPublic, Static').SetValue($null, 0)
    # A class keeps its static properties while PowerShell has its file compiled. A key has the path and the text.
    $compiled = [scriptblock].GetField('s_cachedScripts', 'NonPublic, Static').GetValue($null)
    $keys = @(foreach ($key in $compiled.get_Keys()) { if ($key.Item1 -notlike '/failsim/*') { $key } })
    if ($keys -and $keys.Item2 -match '\bstatic\b') {
        foreach ($key in $keys) { $null = $compiled.TryRemove($key, [ref] $null) }
    }
}

# Returns false if the run has left something that only the end of this process removes.
function Clear-Process([hashtable] $Session) {
    foreach ($runspace in Get-Runspace) {
        if ($runspace -in [runspace]::DefaultRunspace, $Session.Runspace) { continue }
        if ($runspace.RunspaceAvailability -eq 'Busy') { return $false }
        $runspace.Dispose()
    }
    Reset-StaticState
    [Diagnostics.Process]::GetProcesses().Count -le $OwnProcesses -and (Get-SharedState) -ceq $SharedState
}

# Returns a description of what the sessions of the process share, besides the disk.
function Get-SharedState {
    $accelerators = [psobject].Assembly.GetType('System.Management.Automation.TypeAccelerators')
    $data = [AppContext].GetField('s_dataStore', 'NonPublic, Static').GetValue($null)
    @($accelerators::Get.get_Count(), [cultureinfo]::DefaultThreadCurrentCulture) + @($PSVersionTable.get_Values()) +
        @($data.get_Keys() -notlike 'Failsim.*') +
        @([IO.Directory]::GetFileSystemEntries('/tmp') -notmatch '^/tmp/(\.dotnet|cache|config|data|CoreFx)') -join ' '
}

# Output is not buffered, so that each line gets its time.
$writer = [IO.StreamWriter]::new((Open-Output Write), [Text.UTF8Encoding]::new($false))
$writer.AutoFlush = $true
$terminal, $interruptions = [IO.TextWriter]::Synchronized($writer), (Open-Output Read)
$session = Open-Session
$SharedState, $FirstEncoding = (Get-SharedState), [Console]::OutputEncoding
# The sandbox has a first process of its own, and PowerShell as a .NET tool has a launcher.
$OwnProcesses = [Diagnostics.Process]::GetProcesses().Count

do {
    $job = Use-Channel {
        param([hashtable] $channel)
        Write-Message $channel @{ ready = $true }
        # A script that was stopped may have left a reply unread.
        do { $message = Read-Message $channel } while ($message -and -not $message['file'])
        $message
    }
    if (-not $job) { break }
    $Asked.Clear()
    $console = $session.Host.Console
    $console.Attach($terminal)
    $job.interruption = $interruptions.ReadAsync([byte[]]::new(1), 0, 1)
    [AppDomain]::CurrentDomain.SetData('Failsim.Interruption', $job.interruption)
    $null = Invoke-InRunspace $session.Runspace 'windows\Initialize-SweepRun @args' $job.environment.FAILSIM_SWEEP_COPY
    [AppDomain]::CurrentDomain.SetData('Failsim.ScriptHost', $session.Host.InstanceId)
    $code = $job['task'] ? (Invoke-StartupTask $session $job) : (Invoke-AttachedJob $session $job)
    [Threading.Mutex]::CloseAll()
    $missing = foreach ($one in Get-Asked) { if (-not $one.is_there) { "$($one.kind) $($one.name)" } }
    Send-News @{
        exit = $code; errors = $console.Errors; warnings = $console.Warnings; not_simulated = @($missing | Sort-Object)
    }
    $job.interruption.Wait()
    if (Test-ForeignAssembly) { break }
    $session = Reset-Session $session
} while (Clear-Process $session)
# The threads that a script has left would keep the process alive.
[Failsim.EnvironmentVariable]::Original::Exit(0)
