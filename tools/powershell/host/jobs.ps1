# One job, as powershell.exe would run it: { script | file, arguments | cmd; stdin, errors, environment, folder }.

$SendEveryMs = 50

# The script that calls a file as -File does, and its arguments. Only names of parameters become code.
function ConvertTo-Call([hashtable] $Job) {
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
    "$($Job['stdin'] ? '$input | ' : '')& `$args[0] $words`nif (-not `$?) { exit (`$LASTEXITCODE ?? 1) }", $values
}

# $Outcome.HasFailed tells afterwards whether the last command of the script has failed.
function New-Pipeline([runspace] $Runspace, [hashtable] $Job, [hashtable] $Outcome) {
    $script, $values = if ($Job.ContainsKey('file')) { ConvertTo-Call $Job }
    elseif ($Job.ContainsKey('cmd')) { '$input | cmd /c $args[0]; exit $LASTEXITCODE', @("`"$($Job.cmd)`"") }
    else { $Job.script, @() }
    $shell = [powershell]::Create($Runspace).AddScript($script)
    foreach ($value in $values) { $null = $shell.AddArgument($value) }
    $shell.Commands.Commands[0].MergeMyResults('Error', 'Output')
    $null = $shell.AddScript('param([hashtable] $Outcome) process { , $_ } end { $Outcome.HasFailed = -not $? }', $true).
        AddArgument($Outcome)
    # Not Out-Default: in front of that, a program writes to the terminal of this process.
    $shell.AddCommand('Microsoft.PowerShell.Core\Out-Host')
}

function Set-Environment([Collections.IDictionary] $Values) {
    foreach ($name in $Values.get_Keys()) { [Environment]::SetEnvironmentVariable($name, [string] $Values[$name]) }
}

function Restore-Environment([Collections.IDictionary] $Before) {
    foreach ($name in [Environment]::GetEnvironmentVariables().get_Keys()) {
        if (-not $Before.Contains($name)) { [Environment]::SetEnvironmentVariable($name, [NullString]::Value) }
    }
    Set-Environment $Before
}

# A parameter that one of our cmdlets lacks is refused before the cmdlet runs: only the error tells of it.
function Add-UnknownParameter([runspace] $Runspace) {
    foreach ($record in $Runspace.SessionStateProxy.GetVariable('Error')) {
        if ($record -isnot [Management.Automation.ErrorRecord] -or
            $record.FullyQualifiedErrorId -notlike 'NamedParameterNotFound,*') { continue }
        $command = $record.InvocationInfo.MyCommand
        if ($command -and $command.ModuleName -in 'FailoverClusters', 'Hyper-V', 'Failsim') {
            Add-Asked parameter "$($command.Name) -$($record.Exception.ParameterName)" -Missing
        }
    }
}

# Runs the pipeline to its end, with $Meanwhile now and then. Gives the exit code.
function Invoke-Pipeline([hashtable] $Session, [hashtable] $Job, [scriptblock] $Meanwhile) {
    $outcome = @{ HasFailed = $false }
    $lines = [Management.Automation.PSDataCollection[object]]::new()
    if ($Job['stdin']) { foreach ($line in $Job.stdin -replace '\r?\n\z' -split '\r?\n') { $lines.Add($line) } }
    $lines.Complete()
    $shell = New-Pipeline $Session.Runspace $Job $outcome
    try {
        $running = $lines.Count ? $shell.BeginInvoke($lines) : $shell.BeginInvoke()
        while (-not $running.AsyncWaitHandle.WaitOne($SendEveryMs)) { & $Meanwhile }
        $failure = $shell.InvocationStateInfo.Reason
    }
    finally { $shell.Dispose() }
    if ($null -ne $Session.Host.ExitCode) { return $Session.Host.ExitCode }
    if ($failure) {
        $record = $failure -is [Management.Automation.IContainsErrorRecord] ? $failure.ErrorRecord : $failure.Message
        $text = Invoke-InRunspace $Session.Runspace '$args[0] | Microsoft.PowerShell.Utility\Out-String' $record
        $Session.Host.Console.WriteErrorLine("$text".TrimEnd())
        return 1
    }
    [int] $outcome.HasFailed
}

# Calls $Send with each piece of output, and gives the exit code.
function Invoke-Job([hashtable] $Session, [hashtable] $Job, [scriptblock] $Send) {
    if ($Job['cmd'] -match '^\s*(\w+)-\w+(\s|[;|]|$)' -and (Get-Verb $Matches[1])) {
        $Job = @{ script = $Job.cmd; stdin = $Job['stdin']; environment = $Job['environment'] }
    }
    $console, $progress, $variables = $Session.Host.Console, @{ HasBegun = $false }, $Session.Runspace.SessionStateProxy
    $console.IsClixml = $Job['errors'] -eq 'clixml' -and -not $Job.ContainsKey('cmd')
    if ($Job['environment'] -and (@($Job.environment.get_Keys()) -notmatch '^[^=\0]+\z').Count) {
        & $Send @{ stderr = "The name of an environment variable is empty, or has '=' or NUL in it.`r`n" }
        return 1
    }
    $Session.Host.ExitCode = $null
    $environment, $folder = [Environment]::GetEnvironmentVariables(), [Environment]::CurrentDirectory
    $out, $err = [Console]::Out, [Console]::Error
    try {
        $null = [IO.Directory]::CreateDirectory($env:TEMP)
        Set-Environment ($Job['environment'] ?? @{})
        [Console]::SetOut($console.Out.Writer)
        [Console]::SetError($console.Err.Writer)
        $PSStyle.OutputRendering = 'PlainText'
        $variables.Drive.Get('C').CurrentLocation = ''
        $null = $variables.Path.SetLocation([WildcardPattern]::Escape($Job['folder'] ?? $HOME))
        # Windows PowerShell does not warn of the depth of JSON, and the warning would stand in front of it.
        $variables.SetVariable('PSDefaultParameterValues', [Management.Automation.DefaultParameterDictionary] @{
                'ConvertTo-Json:WarningAction' = 'SilentlyContinue'; 'Format-Table:AutoSize' = $true
            })
        Invoke-Pipeline $Session $Job { Send-Output $console $progress $Send }
        Add-UnknownParameter $Session.Runspace
    }
    finally {
        [Console]::SetOut($out)
        [Console]::SetError($err)
        [Environment]::CurrentDirectory = $folder
        Restore-Environment $environment
    }
    Send-Output $console $progress $Send -IsLast
}
