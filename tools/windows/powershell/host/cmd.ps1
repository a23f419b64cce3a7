# As much of cmd.exe as clients use: %NAME%, quotes and ^, the joints & && ||, redirection, and a few commands.

function Resolve-DiskPath([string] $Path) {
    $ExecutionContext.SessionState.Path.GetUnresolvedProviderPathFromPSPath($Path)
}

function Expand-Variable([string] $Line) {
    $values = @{}
    foreach ($entry in [Environment]::GetEnvironmentVariables().GetEnumerator()) { $values[$entry.Key] = $entry.Value }
    $Line -replace '%([^%\s]+)%', { $values[$_.Groups[1].Value] ?? $_.Value }
}

# One { Joint, Text, Targets } for each command. Targets: stream -> { Path, Appends }.
function Split-CommandLine([string] $Line) {
    $command = @{ Joint = '&'; Text = ''; Targets = @{} }
    $tokens = '(?s)(?<joint>&&?|\|\|)|(?<stream>(?<!\S)[12])?(?<arrow>>>?)\s*(?<path>&[12]|(?:"[^"]*"|[^\s"&|<>])+)|' +
        '(?<other>[|<>])|\^(?<text>.?)|(?<text>"[^"]*"?|[^"^&|<>\s]+|\s)'
    foreach ($token in [regex]::Matches($Line, $tokens)) {
        $found = $token.Groups
        if ($found['other'].Success) {
            Add-MissingCall feature "'$token' of cmd.exe"
            throw [FormatException] "'$token' is not simulated in this position."
        }
        if ($found['joint'].Success) {
            $command
            $command = @{ Joint = $token.Value; Text = ''; Targets = @{} }
        }
        elseif ($found['arrow'].Success) {
            $command.Targets[$found['stream'].Value -eq '2' ? 'stderr' : 'stdout'] =
                @{ Path = $found['path'].Value.Replace('"', ''); Appends = $found['arrow'].Length -eq 2 }
        }
        else { $command.Text += $found['text'].Value }
    }
    $command
}

# As a program of Windows reads its arguments.
function Split-Argument([string] $Text) {
    foreach ($word in [regex]::Matches($Text, '(?:\\"|"(?:\\"|[^"])*"?|[^\s"])+')) {
        $word.Value -replace '\\(")|"', '$1'
    }
}

function Get-Operand([string] $Text) {
    $words = @([regex]::Matches($Text, '(?:"[^"]*"?|[^\s"])+').ForEach({ $_.Value.Replace('"', '') }))
    $paths = $words -notmatch '^/[a-z]$'
    if (-not $paths) { throw [FormatException] 'The syntax of the command is incorrect.' }
    foreach ($path in $paths) { Resolve-DiskPath $path }
}

function Invoke-Shutdown([string[]] $Words) {
    $request = @{ computer = $env:COMPUTERNAME; action = ''; delay_seconds = 30 }
    $actions = @{ r = 'restart'; g = 'restart'; s = 'stop'; p = 'stop'; a = 'cancel-shutdown' }
    for ($index = 0; $index -lt $Words.Count; $index++) {
        $option = $Words[$index] -replace '^[-/]'
        $value = $option -in 't', 'm', 'c', 'd' -and ++$index -lt $Words.Count ? $Words[$index] : ''
        if ($actions[$option]) { $request.action = $actions[$option] }
        elseif ($option -eq 't' -and $value -match '^\d{1,9}$') { $request.delay_seconds = [int] $value }
        elseif ($option -eq 'm') { $request.computer = Get-ShortName $value.TrimStart('\') }
        elseif ($option -notin 'c', 'd', 'f') {
            Add-MissingCall parameter "shutdown /$option"
            throw [FormatException] "shutdown cannot use /$option $value"
        }
        if ($option -eq 'p') { $request.delay_seconds = 0 }
    }
    if (-not $request.action) { throw [FormatException] 'shutdown needs /r, /s or /a.' }
    # The command must be able to report its success before its computer goes off.
    $delay = "$([math]::Max(1000L * $request.delay_seconds, 200L))ms"
    $options = @(if ($request.action -ne 'cancel-shutdown') { '--force', '--delay', $delay })
    try { Invoke-NodeVerb (Get-Connection) $request.action $request.computer $options }
    catch [ApplicationException] {
        $code = $_.Exception.Data['Code'] ?? 1
        if ($code -eq 5042) { $code = 1168 }  # shutdown.exe knows computers, not nodes.
        @{ stdout = ''; stderr = "$($_.Exception.Message)($code)`r`n"; exit = $code }
    }
}

# As with $Host, a request for a size of the console is accepted and the console stays wide enough for any table.
function Invoke-Mode([string] $Text) {
    if ($Text -notmatch '^\s*con:?(\s+(cols|lines)=\d+)+\s*$') {
        @{ stdout = ''; stderr = "mode can only set the size of the console.`r`n"; exit = 1 }
    }
}

function Get-Identity([string] $Option) {
    $identity = [Security.Principal.WindowsIdentity]::GetCurrent()
    if (-not $Option.Trim()) { return "$($identity.Name)`r`n".ToLowerInvariant() }
    if ($Option.Trim() -ne '/groups') {
        Add-MissingCall parameter "whoami $($Option.Trim())"
        throw [FormatException] 'whoami can only be used with /groups.'
    }
    foreach ($sid in [Security.Principal.SecurityIdentifier[]] $identity::GroupIds) {
        "{0,-40} {1,-14} Mandatory group, Enabled by default, Enabled group`r`n" -f
            $sid.Translate([Security.Principal.NTAccount]), $sid
    }
}

# Each gets the text behind its name, and gives its output or { stdout, stderr, exit }.
$Builtins = @{
    echo       = { param([string] $arguments) "$($arguments -replace '(?s)^.')`r`n" }
    # The client's shell has set the code page.
    chcp       = { param([string] $arguments) "Active code page: $($arguments.Trim() -replace '^$', '65001')`r`n" }
    shutdown   = { param([string] $arguments) Invoke-Shutdown @(Split-Argument $arguments) }
    mode       = { param([string] $arguments) Invoke-Mode $arguments }
    hostname   = { "$env:COMPUTERNAME`r`n" }
    whoami     = { param([string] $arguments) Get-Identity $arguments }
    quser      = { @{ stdout = ''; stderr = "No User exists for *`r`n"; exit = 1 } }  # Nobody has a desktop on a node.
    pause      = { "Press any key to continue . . . `r`n" }  # It does not wait, because there is no keyboard.
    explorer   = { }  # As in any remote session on Windows, nobody sees the window.
    notepad    = { }
    vmconnect  = { }
    type       = {
        param([string] $arguments)
        foreach ($path in Get-Operand $arguments) { [IO.File]::ReadAllText($path) }
    }
    mkdir      = {
        param([string] $arguments)
        foreach ($path in Get-Operand $arguments) { $null = [IO.Directory]::CreateDirectory($path) }
    }
    del        = {
        param([string] $arguments)
        foreach ($path in Get-Operand $arguments) {
            $files = [IO.Directory]::GetFiles([IO.Path]::GetDirectoryName($path), [IO.Path]::GetFileName($path))
            if (-not $files) { return @{ stdout = ''; stderr = "Could Not Find $path`r`n"; exit = 0 } }
            foreach ($file in $files) { [IO.File]::Delete($file) }
        }
    }
    cmd        = {
        param([string] $arguments, [string] $stdin)
        Invoke-CommandLine ($arguments -replace '^(\s*/[a-z]\b)*\s*' -replace '(?s)^"(.*)"\s*$', '$1') $stdin
    }
    powershell = { param([string] $arguments, [string] $stdin) Invoke-PowerShell @(Split-Argument $arguments) $stdin }
}
$Builtins.md, $Builtins.erase, $Builtins.pwsh = $Builtins.mkdir, $Builtins.del, $Builtins.powershell

function Invoke-Builtin([string] $Text, [string] $Stdin) {
    $null = $Text -match '(?s)^[\s@]*(echo(?=\.)|"[^"]*"|\S*)(.*)'
    $word, $rest = $Matches[1], $Matches[2]
    $name = $word.Trim('"') -replace '^.*\\|\.(exe|com)$'
    if ($mock = Find-Mock $word) {
        $global:LASTEXITCODE, $words = 0, @(Split-Argument $rest)
        return @{ stdout = & $mock @words | Out-String; stderr = ''; exit = $global:LASTEXITCODE }
    }
    if (-not $Builtins.ContainsKey($name)) {
        Add-MissingCall cmdlet $name
        $message = "'$word' is not recognized as an internal or external command,`r`n" +
            "operable program or batch file.`r`n"
        return @{ stdout = ''; stderr = $message; exit = 1 }
    }
    $result = & $Builtins[$name] $rest $Stdin
    $result -is [hashtable] ? $result : @{ stdout = -join $result; stderr = ''; exit = 0 }
}

function Invoke-Redirected([hashtable] $Command, [string] $Stdin) {
    $printed = Invoke-Builtin $Command.Text $Stdin
    # PowerShell writes errors to stderr only if that is redirected. In a scheduled task, it is not by default.
    if ($Inner.HasConsole -and $Command.Text -match '^\s*\S*(powershell|pwsh)\b') {
        $Command.Targets['stderr'] ??= @{ Path = '&1' }
    }
    foreach ($stream in 'stdout', 'stderr') {
        $other = $Command.Targets[$stream] ?
            @{ '&1' = 'stdout'; '&2' = 'stderr' }[$Command.Targets[$stream].Path] : $null
        if ($other -and $other -ne $stream) {
            $printed[$other], $printed[$stream] = ($printed[$other] + $printed[$stream]), ''
        }
    }
    foreach ($stream in $Command.Targets.Keys) {
        $target = $Command.Targets[$stream]
        if ($target.Path -like '&?') { continue }
        if ($target.Path -ne 'nul') {
            $method = $target.Appends ? 'AppendAllText' : 'WriteAllText'
            [IO.File]::$method((Resolve-DiskPath $target.Path), [string] $printed[$stream])
        }
        $printed[$stream] = ''
    }
    $printed
}

# Gives { stdout, stderr, exit }.
function Invoke-CommandLine([string] $Line, [string] $Stdin) {
    $all = @{ stdout = ''; stderr = ''; exit = 0 }
    try { $commands = Split-CommandLine (Expand-Variable $Line) }
    catch [FormatException] { return @{ stdout = ''; stderr = "$($_.Exception.Message)`r`n"; exit = 1 } }
    foreach ($command in $commands) {
        if (-not $command.Text.Trim() -or $command.Joint -eq ($all.exit ? '&&' : '||')) { continue }
        if ($command.Text -match '^\s*exit(?:\s+/b)?(?:\s+(-?\d{1,9}))?\s*$') {
            $all.exit = [int] ($Matches[1] ?? $all.exit)
            break
        }
        try { $printed = Invoke-Redirected $command $Stdin }
        catch [IO.IOException], [UnauthorizedAccessException], [FormatException],
            [Management.Automation.DriveNotFoundException] {
            $printed = @{ stdout = ''; stderr = "$($_.Exception.GetBaseException().Message)`r`n"; exit = 1 }
        }
        $all.stdout += $printed.stdout
        $all.stderr += $printed.stderr
        $all.exit = $printed.exit
    }
    $all
}

# Returns the path of a program. As for CreateProcess, the commands that are built into cmd.exe are not programs.
function Find-Program([string] $Name) {
    $file = @($Programs -like "$([WildcardPattern]::Escape($Name -replace '^.*\\|\.(exe|com)$')).???")
    if ($file) { return "$env:SystemRoot\System32\$file" }
    if (Find-Mock $Name) { return $Name }
    Add-MissingCall cmdlet ($Name -replace '^.*[\\/](?=.)')
    throw [ComponentModel.Win32Exception]::new(2, "The program '$Name' does not exist.")
}

# Runs a program without cmd.exe, and returns { stdout, stderr, exit }.
function Invoke-Process([string] $Line, [string] $Folder, [string] $Stdin) {
    $null = Find-Program @(Split-Argument $Line)[0]
    Push-Location -LiteralPath ($Folder ? $Folder : '.')
    try { Invoke-Builtin $Line $Stdin } finally { Pop-Location }
}
