# One job, as powershell.exe would run it:
# { script | file, arguments | cmd; code_page, errors, environment, folder, is_interactive }. It is stopped if
# its task `interruption` completes.
using namespace System.Management.Automation.Language

$SendEveryMs = $env:FAILSIM_SWEEP ? -1 : 50  # In a sweep, a timeout would let virtual time pass.

# A background job is another process, which gets only the drives. PowerShell runs the outer block to get the inner one.
$MountDrives = {
    { $null = Get-Item $HOME/[C-Z] | ForEach-Object { New-PSDrive $_.Name FileSystem $_.FullName -Scope Global } }
}.Ast.GetScriptBlock()

# As in PowerShell itself, a script gets standard input as pipeline input only if its top level uses that. The
# process block of a file does not count: many clients never end the input, and such a file would wait for ever.
function Test-PipelineInput([runspace] $Runspace, [hashtable] $Job) {
    $text = $Job['script']
    if ($Job.ContainsKey('file')) {
        $provider, $drive = $null, $null
        try {
            $path = $Runspace.SessionStateProxy.Path.GetUnresolvedProviderPathFromPSPath(
                $Job.file, [ref] $provider, [ref] $drive)
        }
        catch [Management.Automation.DriveNotFoundException] { return $false }  # The call of the file reports that.
        if ([IO.File]::Exists($path)) { $text = [IO.File]::ReadAllText($path) }
    }
    if ($text -notmatch 'input|process') { return $false }  # This only saves the parsing.
    $tree = [Parser]::ParseInput($text, [ref] $null, [ref] $null)
    ($tree.ProcessBlock -and -not $Job.ContainsKey('file')) -or $tree.Find({
            param([Ast] $part)
            $part -is [VariableExpressionAst] -and $part.VariablePath.UserPath -eq 'input'
        }, $false)
}

# The script that calls a file as -File does, and its arguments. Only names of parameters become code.
# The script indexes $args, because named parameters would become variables that the user's script can see.
function ConvertTo-Call([hashtable] $Job, [bool] $HasInput) {
    $values = [Collections.Generic.List[object]] @($Job.file -match '^([\\/]|\w:)' ? $Job.file : "./$($Job.file)")
    $words = foreach ($word in $Job['arguments']) {
        if ($word -match '^-[a-z_]\w*\z') { $word; continue }
        $name, $value = '', $word
        if ($word -match '(?s)^(-[a-z_]\w*:)(.+)') {
            $name, $value = $Matches[1], (@{ '$true' = $true; '$false' = $false }[$Matches[2]] ?? $Matches[2])
        }
        "$name`$args[$($values.Count)]"
        $values.Add($value)
    }
    # $? is false after `exit 1`, a terminating error and $PSCmdlet.WriteError. Only the second skips the end block.
    $ending = '| & { process { , $_ } end { $global:FailsimHasEnded = $true } }' +
        '; if (-not $?) { exit ($FailsimHasEnded ? [int] $LASTEXITCODE : 1) }'
    "$($HasInput ? '$input | ' : '')& `$args[0] $words $ending", $values
}

# The end of a job's pipeline. Out-Host holds a table back until its input ends, and `exit` or a terminating error skips
# the end of every command, so the clean block ends it. In front of Out-Default, a program would write to the terminal
# of this process. $Outcome.HasFailed is true afterwards if the last command of the script has failed.
$Printer = {
    param([hashtable] $Outcome, [scriptblock] $StopTranscripts)
    begin {
        $output = { Microsoft.PowerShell.Core\Out-Host }.GetSteppablePipeline()
        $output.Begin($true)
    }
    process { $output.Process($_) }
    end { $Outcome.HasFailed = -not $? }
    clean {
        if ($output) { $output.End() }
        & $StopTranscripts  # They would record the host's own commands.
    }
}

function New-Pipeline([runspace] $Runspace, [hashtable] $Job, [bool] $HasInput, [hashtable] $Outcome) {
    $script, $values = if ($Job.ContainsKey('file')) { ConvertTo-Call $Job $HasInput }
    # As in ConvertTo-Call, a named parameter would become a variable of the job's session.
    elseif ($Job.ContainsKey('cmd')) { 'cmd /c $args[0]; exit $LASTEXITCODE', @("`"$($Job.cmd)`"") }
    else { $Job.script, @() }
    $shell = [powershell]::Create($Runspace).AddScript($script)
    foreach ($value in $values) { $null = $shell.AddArgument($value) }
    $shell.Commands.Commands[0].MergeMyResults('Error', 'Output')
    $shell.AddScript($Printer, $true).AddArgument($Outcome).AddArgument($StopTranscripts)
}

function Restore-Environment([Collections.IDictionary] $Before) {
    $now = [Environment]::GetEnvironmentVariables()
    foreach ($name in @($now.get_Keys()) + @($Before.get_Keys())) {
        if ($now[$name] -cne $Before[$name]) { [Environment]::SetEnvironmentVariable($name, $Before[$name]) }
    }
}

# Runs the pipeline to its end, with $Tick now and then. Gives the exit code.
function Invoke-Pipeline([hashtable] $Session, [hashtable] $Job, [IO.TextReader] $Reader, [scriptblock] $Tick) {
    $outcome = @{ HasFailed = $false }
    $lines = [Management.Automation.PSDataCollection[object]]::new()
    if (Test-PipelineInput $Session.Runspace $Job) {
        $reading = $Reader.ReadToEndAsync()
        do { & $Tick } until ($reading.Wait($SendEveryMs))
        if ($reading.Result) {
            foreach ($line in $reading.Result -replace '\r?\n\z' -split '\r?\n') { $lines.Add($line) }
        }
    }
    $lines.Complete()
    $shell = New-Pipeline $Session.Runspace $Job ($lines.Count -gt 0) $outcome
    try {
        $running = $lines.Count ? $shell.BeginInvoke($lines) : $shell.BeginInvoke()
        if ($Job['interruption']) {
            $ends = $running.AsyncWaitHandle, ([IAsyncResult] $Job.interruption).AsyncWaitHandle
            if ([Threading.WaitHandle]::WaitAny($ends)) { $shell.Stop() }
        }
        while (-not $running.AsyncWaitHandle.WaitOne($SendEveryMs)) { & $Tick }
        $failure = $shell.InvocationStateInfo.Reason
    }
    finally { $shell.Dispose() }
    if ($null -ne $Session.Host.ExitCode) { return $Session.Host.ExitCode }
    if ($failure) {
        $record = $failure -is [Management.Automation.IContainsErrorRecord] ? $failure.ErrorRecord : $failure.Message
        # A named parameter would become a variable of the job's session.
        $text = Invoke-InRunspace $Session.Runspace '$args[0] | Microsoft.PowerShell.Utility\Out-String' $record
        $Session.Host.Console.WriteErrorLine("$text".TrimEnd())
        return 1
    }
    [int] $outcome.HasFailed
}

# Calls $Send with each piece of output and $Meanwhile now and then, and gives the exit code.
function Invoke-Job([hashtable] $Session, [hashtable] $Job, [IO.Stream] $Stdin, [scriptblock] $Send,
    [scriptblock] $Meanwhile = { }) {
    if ($Job['cmd'] -match '^\s*(\w+)-\w+(\s|[;|]|$)' -and (Get-Verb $Matches[1])) {
        $Job = @{
            script = $Job.cmd; code_page = $Job['code_page']; environment = $Job['environment']; folder = $Job['folder']
        }
    }
    $console, $progress, $variables = $Session.Host.Console, @{ HasBegun = $false }, $Session.Runspace.SessionStateProxy
    $console.IsClixml = $Job['errors'] -eq 'clixml' -and -not $Job.ContainsKey('cmd')
    $console.AsksSweep = $env:FAILSIM_SWEEP -and $Job['is_interactive'] -ne $false -and $Stdin -isnot [IO.MemoryStream]
    $console.InputArrived = $Job['is_interactive'] -eq $false ? $null :
        $Stdin -is [IO.MemoryStream] ? [Threading.ManualResetEventSlim]::new($true) :
        [AppDomain]::CurrentDomain.GetData('Failsim.InputArrived')
    if ($Job['environment'] -and (@($Job.environment.get_Keys()) -notmatch '^[^=\0]+\z').Count) {
        & $Send @{ stderr = "The name of an environment variable is empty, or has '=' or NUL in it.`r`n" }
        return 1
    }
    $Session.Host.ExitCode = $null
    $environment, $folder = [Environment]::GetEnvironmentVariables(), [Environment]::CurrentDirectory
    $in, $out, $err = [Console]::In, [Console]::Out, [Console]::Error
    $outerStdin = [AppDomain]::CurrentDomain.GetData('Failsim.Stdin')
    $reader = [IO.StreamReader]::new($Stdin, [Text.Encoding]::GetEncoding([int] ($Job['code_page'] ?? 65001)))
    try {
        $null = [IO.Directory]::CreateDirectory($env:TEMP)
        foreach ($entry in ($Job['environment'] ?? @{}).GetEnumerator()) {
            [Environment]::SetEnvironmentVariable($entry.Key, $entry.Value)
        }
        [AppDomain]::CurrentDomain.SetData('Failsim.Stdin', $Stdin)
        [Console]::SetIn($reader)
        [Console]::SetOut($console.Out.Writer)
        [Console]::SetError($console.Err.Writer)
        $PSStyle.OutputRendering = 'PlainText'
        $variables.Drive.Get('C').CurrentLocation = ''
        try { $null = $variables.Path.SetLocation([WildcardPattern]::Escape($Job['folder'] ? $Job.folder : $HOME)) }
        catch [Management.Automation.SessionStateException] {
            & $Send @{ stderr = "The working directory '$($Job.folder)' does not exist.`r`n" }
            return 1
        }
        # Windows PowerShell does not warn of the depth of JSON, and the warning would stand in front of it.
        $variables.SetVariable('PSDefaultParameterValues', [Management.Automation.DefaultParameterDictionary] @{
                'ConvertTo-Json:WarningAction' = 'SilentlyContinue'; 'Format-Table:AutoSize' = $true
                'Start-Job:InitializationScript' = $MountDrives
            })
        if ($env:FAILSIM_MOCKS) { $null = Invoke-InRunspace $Session.Runspace 'windows\Import-Mock' }
        $code = Invoke-Pipeline $Session $Job $reader { & $Meanwhile; Send-Output $console $progress $Send }
        (Invoke-InRunspace $Session.Runspace 'windows\Complete-DiskFile') -and -not $code ? 1 : $code
        Add-MissingFromError $variables.GetVariable('Error')
    }
    finally {
        [AppDomain]::CurrentDomain.SetData('Failsim.Stdin', $outerStdin)
        [Console]::SetIn($in)
        [Console]::SetOut($out)
        [Console]::SetError($err)
        [Environment]::CurrentDirectory = $folder
        Restore-Environment $environment
    }
    Send-Output $console $progress $Send -IsLast
}
