# Makes this process look like one on Windows: its environment and some classes of .NET. It runs once, before any
# script.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

$env:FAILSIM_DRIVE = "$HOME/C"
# TEMP and USERPROFILE are Linux paths, so that every class of .NET accepts them.
$windows = @{
    TEMP = "$HOME/C/Windows/Temp"; TMP = "$HOME/C/Windows/Temp"; USERPROFILE = "$HOME/C/Users/$env:USERNAME"
    OS = 'Windows_NT'; PROCESSOR_ARCHITECTURE = 'AMD64'; SystemDrive = 'C:'; HOMEDRIVE = 'C:'
    SystemRoot = 'C:\Windows'; windir = 'C:\Windows'; ComSpec = 'C:\Windows\System32\cmd.exe'
    ProgramData = 'C:\ProgramData'; ALLUSERSPROFILE = 'C:\ProgramData'; PUBLIC = 'C:\Users\Public'
    ProgramFiles = 'C:\Program Files'; 'ProgramFiles(x86)' = 'C:\Program Files (x86)'
    APPDATA = "C:\Users\$env:USERNAME\AppData\Roaming"; LOCALAPPDATA = "C:\Users\$env:USERNAME\AppData\Local"
}
foreach ($name in $windows.Keys) {
    [object].Assembly.GetType('System.Environment')::SetEnvironmentVariable($name, $windows[$name])
}
$folders = 'Windows/Temp', 'Windows/System32', 'Windows/Logs', 'Windows/Cluster/Reports', 'ProgramData',
    'Program Files', 'Program Files (x86)', 'Users/Public' +
    ('CurrentUser/My', 'LocalMachine/My', 'LocalMachine/Root' -replace '^', 'Windows/Certificates/') +
    ('AppData/Roaming', 'AppData/Local', 'Desktop', 'Documents' -replace '^', "Users/$env:USERNAME/")
$moduleFolders = "Users/$env:USERNAME/Documents", 'Program Files' -replace '$', '/WindowsPowerShell/Modules'
foreach ($folder in $folders + $moduleFolders) {
    $null = [IO.DirectoryInfo]::new("$env:FAILSIM_DRIVE/$folder").Create()
}
# Scripts import or require these modules of Windows, whose cmdlets are already loaded.
$systemModules = 'Windows/System32/WindowsPowerShell/v1.0/Modules'
foreach ($name in 'BitsTransfer', 'CimCmdlets', 'Dism', 'Defender', 'DnsClient', 'HgsClient', 'NetAdapter', 'NetLbfo',
    'NetNat', 'NetQos', 'NetSecurity', 'NetTCPIP', 'PSScheduledJob', 'ScheduledTasks', 'SmbShare', 'Storage') {
    $file = [IO.FileInfo]::new("$env:FAILSIM_DRIVE/$systemModules/$name/$name.psm1")
    $file.Directory.Create()
    $file.Open('OpenOrCreate', 'Read', 'ReadWrite').Dispose()
}
# These folders come last, so that an installed module cannot replace one of failsim's.
foreach ($folder in $moduleFolders + $systemModules) { $env:PSModulePath += ":$env:FAILSIM_DRIVE/$folder" }

# Windows and ICU differ in these formats of US English.
$culture = [cultureinfo]::new('en-US')
$culture.DateTimeFormat.LongTimePattern, $culture.DateTimeFormat.ShortTimePattern = 'h:mm:ss tt', 'h:mm tt'
$culture.NumberFormat.NumberDecimalDigits = $culture.NumberFormat.PercentDecimalDigits = 2
[cultureinfo]::CurrentCulture = [cultureinfo]::DefaultThreadCurrentCulture =
    [cultureinfo]::DefaultThreadCurrentUICulture = [cultureinfo]::ReadOnly($culture)

# PowerShell looks for a type in this table before it searches the assemblies.
$typeNames = [psobject].Assembly.GetType('System.Management.Automation.TypeAccelerators').GetField(
    'builtinTypeAccelerators', 'NonPublic, Static').GetValue($null)
foreach ($part in 'environment', 'paths', 'facades', 'stopwatch', 'identity', 'network', 'ansible', 'property_watch') {
    & "$PSScriptRoot/$part.ps1" $typeNames
}
