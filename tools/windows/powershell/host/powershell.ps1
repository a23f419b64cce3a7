# powershell.exe called by a job: another job, in a session of its own.

$Inner = @{ Session = $null; HasConsole = $false }

# Switch -> the fewest letters that name it.
$Switches = [ordered] @{
    command = 1; file = 1; encodedcommand = 1; ec = 2; executionpolicy = 2; ep = 2; inputformat = 1; outputformat = 1
    windowstyle = 1; version = 1; noprofile = 3; nologo = 3; noninteractive = 4; noexit = 3; sta = 1; mta = 1
    if = 2; of = 2
}

function ConvertTo-Job([string[]] $Words, [string] $Stdin) {
    $job = @{}
    for ($index = 0; $index -lt $Words.Count -and $Words[$index] -match '^[-/](\w+)$'; $index++) {
        $typed = $Matches[1]
        $name = "$($Switches.Keys.Where({ $_ -like "$typed*" -and $typed.Length -ge $Switches[$_] }, 'First'))"
        if (-not $name) {
            Add-MissingCall parameter "powershell -$typed"
            throw [FormatException] "powershell has no switch $($Words[$index])."
        }
        if ($name -eq 'noninteractive') { $job.is_interactive = $false }
        if ($name -match '^(no|sta|mta)') { continue }
        if (++$index -eq $Words.Count) { throw [FormatException] "-$name needs a value." }
        if ($name -eq 'command') { break }
        if ($name -eq 'file') {
            return $job + @{ file = $Words[$index]; arguments = @($Words | Select-Object -Skip ($index + 1)) }
        }
        if ($name -in 'encodedcommand', 'ec') {
            return $job + @{ script = [Text.Encoding]::Unicode.GetString([Convert]::FromBase64String($Words[$index])) }
        }
    }
    $script = @($Words | Select-Object -Skip $index) -join ' '
    $script -in '', '-' ? @{ script = $Stdin } : $job + @{ script = $script }
}

# Gives { stdout, stderr, exit }.
function Invoke-PowerShell([string[]] $Words, [string] $Stdin) {
    try { $job = ConvertTo-Job $Words $Stdin }
    catch [FormatException] {
        return @{ stdout = ''; stderr = "$($_.Exception.GetBaseException().Message)`r`n"; exit = 1 }
    }
    $job.folder = $ExecutionContext.SessionState.Path.CurrentFileSystemLocation.ProviderPath
    $job.interruption = [AppDomain]::CurrentDomain.GetData('Failsim.Interruption')
    $written = @{ stdout = [Text.StringBuilder]::new(); stderr = [Text.StringBuilder]::new() }
    $Inner.Session ??= Open-Session
    # Without input of its own, it shares that of the outer job.
    $stream = $Stdin ? [IO.MemoryStream]::new([Text.Encoding]::UTF8.GetBytes($Stdin)) :
        [Console]::OpenStandardInput() ?? [IO.Stream]::Null
    $code = Invoke-Job $Inner.Session $job $stream {
        param([hashtable] $piece)
        foreach ($stream in $piece.Keys) { $null = $written[$stream].Append($piece[$stream]) }
    }
    $Inner.Session = Reset-Session $Inner.Session
    @{ stdout = "$($written.stdout)"; stderr = "$($written.stderr)"; exit = $code }
}

# As PowerShell hands on what a program has printed: line by line.
function Write-Printed([hashtable] $Printed) {
    if ($Printed.stderr) { $Host.UI.WriteErrorLine($Printed.stderr -replace '\r?\n\z') }
    if ($Printed.stdout) { $Printed.stdout -replace '\r?\n\z' -split '\r?\n' }
}
