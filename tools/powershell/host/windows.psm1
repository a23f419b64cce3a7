# Gives a job's session what scripts expect on Windows: drive C:, aliases, and a few programs.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

foreach ($part in '../lib/asked', 'console', 'output', 'sessions', 'jobs', 'powershell', 'cmd') { . "$PSScriptRoot/$part.ps1" }

$null = [IO.Directory]::CreateDirectory($env:FAILSIM_DRIVE)
$null = New-PSDrive C FileSystem $env:FAILSIM_DRIVE -Scope Global

# On Linux PowerShell leaves these names to programs, which a job does not have.
$Aliases = @{
    ac = 'Add-Content'; cat = 'Get-Content'; compare = 'Compare-Object'; cp = 'Copy-Item'; diff = 'Compare-Object'
    gsv = 'Get-Service'; kill = 'Stop-Process'; ls = 'Get-ChildItem'; mv = 'Move-Item'; ps = 'Get-Process'
    rm = 'Remove-Item'; rmdir = 'Remove-Item'; sasv = 'Start-Service'; sleep = 'Start-Sleep'; sort = 'Sort-Object'
    spsv = 'Stop-Service'; tee = 'Tee-Object'; write = 'Write-Output'
}
foreach ($name in 'powershell', 'cmd') { $Aliases[$name] = $Aliases["$name.exe"] = "$PSScriptRoot/programs/$name.ps1" }
foreach ($name in 'hostname', 'whoami') { $Aliases["$name.exe"] = $name }
foreach ($name in $Aliases.Keys) { Set-Alias $name $Aliases[$name] }

# For programs/: writes what the program prints, and leaves its exit code in $Outcome.
function Invoke-WindowsProgram([string] $Name, [string[]] $Words, [string] $Stdin, [hashtable] $Outcome) {
    $printed = $Name -eq 'powershell' ? (Invoke-PowerShell $Words $Stdin) : (Invoke-Builtin "$Name $Words" $Stdin)
    $Outcome.exit = $printed.exit
    Write-Printed $printed
}

function hostname { Write-Printed (Invoke-Builtin hostname) }

function whoami { Write-Printed (Invoke-Builtin whoami) }

function mkdir {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [string[]] $Path, [switch] $Force)
    process { New-Item $Path -ItemType Directory -Force:$Force -ErrorAction $PSCmdlet.GetVariableValue('ErrorActionPreference') }
}

# Every script may run, so there is nothing to set; on Linux the cmdlet would fail.
function Set-ExecutionPolicy {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [Microsoft.PowerShell.ExecutionPolicy] $ExecutionPolicy,
        [Microsoft.PowerShell.ExecutionPolicyScope] $Scope, [switch] $Force)
}

# There is no screen, and on Linux the function would call a program.
function Clear-Host { }

$ExecutionContext.InvokeCommand.CommandNotFoundAction = {
    if ($null -eq $Asked) { return }
    $null = $Asked.TryRemove("cmdlet get-$($args[0])", [ref] $null)  # PowerShell has tried that first
    if ($args[0] -notmatch '[\\/]') { Add-Asked cmdlet $args[0] -Missing }
}

Export-ModuleMember -Function Invoke-WindowsProgram, hostname, whoami, mkdir, Set-ExecutionPolicy, Clear-Host -Alias *
