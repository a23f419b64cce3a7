# The user's stand-ins of --mocks (tools/analysis/sweep/program/mocks.h). Each function gets a global alias, because an
# alias wins over any function or cmdlet, even if that is imported later.

# Returns the names of the functions at the top level of a file.
function Get-MockName([Management.Automation.Language.ScriptBlockAst] $Tree) {
    foreach ($statement in $Tree.EndBlock?.Statements) {
        if ($statement -is [Management.Automation.Language.FunctionDefinitionAst]) {
            $statement.Name -replace '^(global|script):'
        }
    }
}

# Loads the mocks into this runspace. Their variables begin afresh.
function Import-Mock {
    if (-not $env:FAILSIM_MOCKS) { return }
    $module = [psmoduleinfo]::new($true)
    try { $null = . $module { . "$env:FAILSIM_MOCKS/mocks.ps1" } }
    catch { return Add-MissingCall mocks "of a file that fails to load: $_" }
    $tree = [Management.Automation.Language.Parser]::ParseFile("$env:FAILSIM_MOCKS/mocks.ps1", [ref] $null, [ref] $null)
    foreach ($name in Get-MockName $tree) {
        $body = & $module {
            param([string] $function)
            $ExecutionContext.InvokeCommand.GetCommand($function, 'Function').ScriptBlock
        } $name
        $null = $ExecutionContext.InvokeProvider.Item.Set("function:global:Mock-$name", $body, $true, $true)
        Microsoft.PowerShell.Utility\Set-Alias $name "Mock-$name" -Scope Global -Force -Option AllScope
    }
}

# Returns the mock of a command, a program or a COM class, if it has one.
function Find-Mock([string] $Name) {
    if (-not $env:FAILSIM_MOCKS) { return }
    $stem = $Name.Trim('"') -replace '^.*[\\/]|\.exe\z'
    foreach ($path in "function:Mock-$stem", "function:Mock-$stem.exe") {
        if ($ExecutionContext.InvokeProvider.Item.Exists($path, $true, $true)) {
            return $ExecutionContext.InvokeProvider.Item.Get($path, $true, $true)[0]
        }
    }
}
