# Gives a job's session what scripts expect on Windows: the drives C:, Env: and HKLM:, aliases, and a few programs.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

Import-Module "$PSScriptRoot/../lib/core.psm1"
foreach ($part in '../lib/asked', 'console', 'output', 'sessions', 'jobs', 'powershell', 'cmd', 'launch', 'computer',
    'registry', 'own_keys', 'policy', 'tools', 'hooks', 'copying', 'archives', 'reg', 'disk_files', 'vm_files',
    'drives', 'task_store', 'tasks', 'scheduled_jobs', 'powercfg', 'new_object', 'runspaces', 'sweep') {
    . "$PSScriptRoot/$part.ps1"
}

# Only a compiled module can add a provider by public means.
$hidden = [Reflection.BindingFlags] 'NonPublic, Instance'
$state = [Management.Automation.SessionState].GetProperty('Internal', $hidden).GetValue($ExecutionContext.SessionState)
$providers = @{ Registry = [RegistryProvider]; WindowsEnvironment = [Failsim.WindowsEnvironmentProvider] }
foreach ($provider in $providers.GetEnumerator()) {
    $entry = [Management.Automation.Runspaces.SessionStateProviderEntry]::new($provider.Key, $provider.Value, '')
    $null = $state.GetType().GetMethod('AddSessionStateEntry', $hidden, [type[]] $entry.GetType()).
        Invoke($state, @($entry))
}
Remove-PSDrive Env -Scope Global
$null = New-PSDrive Env WindowsEnvironment '' -Scope Global
$env:USERDNSDOMAIN = $Constants.Domain.ToUpperInvariant()
foreach ($drive in @{ HKLM = 'HKEY_LOCAL_MACHINE'; HKCU = 'HKEY_CURRENT_USER'; WSMan = 'WSMan' }.GetEnumerator()) {
    $null = New-PSDrive $drive.Key Registry $drive.Value -Scope Global
}
$null = New-PSDrive C FileSystem $env:FAILSIM_DRIVE -Scope Global
$null = New-PSDrive Cert FileSystem $env:FAILSIM_DRIVE/Windows/Certificates -Scope Global  # A node has no certificates.

# Scripts declare parameters of these types, and pass them what the module Failsim returns.
$accelerators = [psobject].Assembly.GetType('System.Management.Automation.TypeAccelerators')
foreach ($name in 'CimSession', 'Microsoft.Management.Infrastructure.CimSession',
    'System.Management.Automation.Runspaces.PSSession') {
    $accelerators.GetField('builtinTypeAccelerators', 'NonPublic, Static').GetValue($null)[$name] = [Failsim.Session]
}

# On Linux PowerShell leaves these names to programs, which a job does not have.
$Aliases = @{
    ac = 'Add-Content'; cat = 'Get-Content'; clear = 'Clear-Host'; cnsn = 'Connect-PSSession'
    compare = 'Compare-Object'; cp = 'Copy-Item'; cpp = 'Copy-ItemProperty'; diff = 'Compare-Object'
    dnsn = 'Disconnect-PSSession'; gin = 'Get-ComputerInfo'; gsv = 'Get-Service'; kill = 'Stop-Process'
    ls = 'Get-ChildItem'; mount = 'New-PSDrive'; mv = 'Move-Item'; ps = 'Get-Process'; rm = 'Remove-Item'
    rmdir = 'Remove-Item'; sasv = 'Start-Service'; sleep = 'Start-Sleep'; sort = 'Sort-Object'; spsv = 'Stop-Service'
    start = 'Start-Process'; tee = 'Tee-Object'; write = 'Write-Output'
}
$Programs = 'chcp.com', 'cmd.exe', 'explorer.exe', 'findstr.exe', 'hostname.exe', 'ipconfig.exe', 'mode.com', 'net.exe',
    'notepad.exe', 'ping.exe', 'powershell.exe', 'quser.exe', 'reg.exe', 'robocopy.exe', 'schtasks.exe', 'shutdown.exe',
    'systeminfo.exe', 'timeout.exe', 'vmconnect.exe', 'whoami.exe', 'powercfg.exe'
foreach ($file in $Programs) {
    $Aliases[$file] = $Aliases[$file.Split('.')[0]] = "$PSScriptRoot/program.ps1"
}
foreach ($name in $Aliases.Keys) { Set-Alias $name $Aliases[$name] }

# After the operator &, a script cannot see which alias has called it, so the last one that was looked up is remembered.
$LookedUp = @{ Program = '' }
Add-CommandHook {
    param([Management.Automation.CommandLookupEventArgs] $lookup)
    $LookedUp.Program = $lookup.CommandName
} ($Programs + ($Programs -replace '\..*'))

# A program may be called by its full path.
Add-CommandHook -Commands .exe {
    param([Management.Automation.CommandLookupEventArgs] $lookup)
    if ($mock = Find-Mock $lookup.CommandName) {
        $lookup.Command, $lookup.StopSearch = $mock, $true
        return
    }
    if (($file = $lookup.CommandName -replace '^.*[\\/]') -notin $Programs) { return }
    $LookedUp.Program, $lookup.Command, $lookup.StopSearch =
        $file, $ExecutionContext.InvokeCommand.GetCommand($file, 'Alias'), $true
}
# Calling a document opens it, which shows nothing.
Add-CommandHook {
    param([Management.Automation.CommandLookupEventArgs] $lookup)
    if (Test-Path -LiteralPath $lookup.CommandName) { $lookup.CommandScriptBlock = { } }
} .csv, .htm, .html, .log, .mht, .txt

# For program.ps1: writes what the program prints, and leaves its exit code in $Outcome.
function Invoke-WindowsProgram([string] $Name, [string[]] $Words, [string] $Stdin, [hashtable] $Outcome) {
    $Name = $Name -eq '&' ? $LookedUp.Program : $Name -replace '^.*[\\/]'
    if ($Name -match '^(findstr|net|reg|robocopy|schtasks|shutdown)') {
        $Words = $Words -replace '"', '\"' -replace '(?s)^.*\s.*\z', '"$0"'
    }
    $printed = $Name -like 'powershell*' ? (Invoke-PowerShell $Words $Stdin) : (Invoke-Builtin "$Name $Words" $Stdin)
    $Outcome.exit = $printed.exit
    Write-Printed $printed
}

# On Linux, these cmdlets turn every backslash into a slash. Paths on a Windows drive get them back.
foreach ($command in 'Join-Path', 'Split-Path') {
    Add-Command $command {
        # .SYNOPSIS
        # Joins or splits paths with PowerShell's own cmdlet of this name. Windows paths keep their backslashes.
        $cmdlet = "Microsoft.PowerShell.Management\$($MyInvocation.MyCommand.Name)"
        # Join-Path finds no drive for a UNC path, so a private character stands in for the two backslashes.
        $unc, $mark = '^\\\\', ($cmdlet -like '*Join*' ? "`u{E000}" : '\\')
        $words = $args  # This is the same array, so the changes reach @args.
        for ($i = 0; $i -lt $words.Count; $i++) {
            if ($words[$i] -match $unc) { $words[$i] = $words[$i] -replace $unc, $mark }
        }
        $piped = @($input).ForEach({
                $_ -is [IO.FileSystemInfo] ? $_.FullName : $_ -match $unc ? $_ -replace $unc, $mark : $_
            })
        foreach ($result in $MyInvocation.ExpectingInput ? ($piped | & $cmdlet @args) : (& $cmdlet @args)) {
            if ($result -is [string]) { $result = $result.Replace("`u{E000}", '//') }
            $result -is [string] -and $result -match '^([a-z]+:|//)' -and $result -notmatch '^\w+://' ?
                $result.Replace('/', '\') : $result
        }
    }
}

# A conversion to a string ignores type data, so the location itself has to hold the Windows path.
Add-Command Get-Location {
    # .SYNOPSIS
    # Gets the current location, with a Windows path if it is on a drive.
    [CmdletBinding()]
    param([string[]] $PSProvider, [string[]] $PSDrive, [switch] $Stack, [string] $StackName)
    if ($Stack -or $StackName) { return , $PSCmdlet.SessionState.Path.LocationStack($StackName) }
    foreach ($location in Microsoft.PowerShell.Management\Get-Location @PSBoundParameters) {
        $location.GetType().GetField('_path', 'NonPublic, Instance').SetValue($location, [string] $location.Path)
        $location
    }
}

function mkdir {
    # .SYNOPSIS
    # Creates folders.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [string[]] $Path, [switch] $Force)
    process {
        $onError = $PSCmdlet.GetVariableValue('ErrorActionPreference')
        New-Item $Path -ItemType Directory -Force:$Force -ErrorAction $onError
    }
}

# C# for Windows PowerShell uses members that only later versions of .NET call obsolete, and may treat warnings as
# errors.
Add-TypeMethod Microsoft.CodeAnalysis.CSharp.CSharpCompilationOptions @{
    WithSpecificDiagnosticOptions = {
        param([object] $givenOptions)
        $options = [Collections.Generic.Dictionary[string, Microsoft.CodeAnalysis.ReportDiagnostic]]::new($givenOptions)
        foreach ($number in 1..99) { $options['SYSLIB{0:D4}' -f $number] = 'Suppress' }
        $this.PSBase.WithSpecificDiagnosticOptions($options)
    }
}

# There is no screen, and on Linux the function would call a program.
function Clear-Host { }

# Windows PowerShell keeps this function for old scripts. It is empty there, too, because modules load on first use.
function ImportSystemModules { }

# A script that reads a documented property that is not simulated gets null, and the read is counted.
foreach ($entry in (Import-PowerShellDataFile "$PSScriptRoot/../lib/missing.psd1").Properties.GetEnumerator()) {
    $getters = @{}
    foreach ($name in $entry.Value) {
        $getters[$name] =
            [scriptblock]::Create("windows\Add-Asked property '$($entry.Key.Split('.')[-1]).$name' -Missing")
    }
    Add-TypeProperty $entry.Key $getters -Hidden
}
Add-TypeProperty Failsim.CimInstance -Hidden @{
    CimClass            = {
        [pscustomobject] @{
            CimClassName = $this.CimSystemProperties.ClassName; CimSystemProperties = $this.CimSystemProperties
        }
    }
    CimSystemProperties = {
        & (Get-Module Failsim -All)[0] { param([object] $instance) Get-SystemProperty $instance } $this
    }
}
Enable-Hook
Update-FormatData -PrependPath "$PSScriptRoot/files.format.ps1xml"

$ExecutionContext.InvokeCommand.CommandNotFoundAction = {
    param([string] $commandName, [Management.Automation.CommandLookupEventArgs] $lookup)
    # Scripts add folders to the PATH with semicolons, which PowerShell on Linux does not split.
    foreach ($folder in "$env:PATH".Split(';') | Select-Object -Skip 1 | Where-Object { $_ }) {
        $file = [Failsim.Paths]::ToLinux("$folder/$($commandName -replace '\.ps1$').ps1")
        if ([IO.File]::Exists($file)) {
            $lookup.Command = $ExecutionContext.InvokeCommand.GetCommand($file, 'ExternalScript')
            return
        }
    }
    Resolve-MissingCommand $lookup
}

Export-ModuleMember -Alias * -Function Invoke-WindowsProgram, Get-HostFact, Get-HostUptime, Get-SpecialFolder,
    Resolve-HostEntry, Get-RegistryKey, Set-OwnKey, Remove-OwnKey, Join-Path, Split-Path, Get-Location, mkdir,
    *-ExecutionPolicy, Clear-Host, Complete-DiskFile, *-DmtfTime, *-ScheduledTask*, Start-Process, Invoke-Item,
    ImportSystemModules, Add-Asked, Read-DiskFile, ConvertTo-WindowsPath, Initialize-Runspace, Split-Argument,
    Test-RegistryKey, New-JobTrigger, New-ScheduledJobOption, Get-ScheduledJob, *Register-ScheduledJob,
    Find-Program, Invoke-Process, Get-DriveSpace, Get-ParentFolder, Start-BitsTransfer, Compress-Archive,
    Expand-Archive, Initialize-SweepRun, Request-Answer, Exit-Script, ConvertFrom-StartupTask, Import-Mock,
    Out-GridView
