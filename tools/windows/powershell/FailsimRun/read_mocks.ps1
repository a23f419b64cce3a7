# Parses a decoded copy of the file of --mocks without running it. Prints { text, functions, programs, modules }, or
# { error } with the rest of a sentence about the file.
using namespace System.Management.Automation.Language
param([string] $Path)
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/../lib/mocks.ps1"

function Exit-WithResult([hashtable] $Result) {
    [Console]::Write((ConvertTo-Json $Result -Compress -EscapeHandling EscapeNonAscii))
    exit
}

$text = [IO.File]::ReadAllText($Path)
$errors = $null
$tree = [Parser]::ParseInput($text, [ref] $null, [ref] $errors)
foreach ($one in $errors) {
    Exit-WithResult @{ error = "has a syntax error in line $($one.Extent.StartLineNumber): $($one.Message)" }
}
$isUnfilled = { param([Ast] $part) $part -is [CommandAst] -and $part.GetCommandName() -eq 'Complete-ThisMock' }
foreach ($one in $tree.FindAll($isUnfilled, $true)) {
    Exit-WithResult @{
        error = "still has Complete-ThisMock in line $($one.Extent.StartLineNumber). Replace it by what the command " +
            'should do, or delete the function.'
    }
}

$listsModules = {
    param([Ast] $part)
    $part -is [AssignmentStatementAst] -and $part.Left.Extent.Text -eq '$MockedModules'
}
$modules = foreach ($one in $tree.FindAll($listsModules, $false)) {
    try { $one.Right.Expression.SafeGetValue() }
    catch {
        Exit-WithResult @{ error = "must give `$MockedModules names in quotes in line $($one.Extent.StartLineNumber)." }
    }
}
$functions = @(Get-MockName $tree)
if (-not $functions -and -not $modules) { Exit-WithResult @{ error = 'has no function and no $MockedModules.' } }
$programs = $functions.Where({
        $name = $_
        $hasExitCode = {
            param([Ast] $part)
            $part -is [FunctionDefinitionAst] -and $part.Name -like "*$name" -and
            $part.Extent.Text -match 'LASTEXITCODE'
        }
        $name -match '\.(exe|com|cmd|bat)\z' -or ($name -notmatch '[-.]' -and $tree.Find($hasExitCode, $false))
    })
Exit-WithResult @{ text = $text; functions = $functions; programs = @($programs); modules = @($modules) }
