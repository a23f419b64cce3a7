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

# Returns the file through which the mock of a program is called, if the function is one.
function Get-MockFile([string] $Name) {
    $file = [IO.FileInfo]::new("$env:FAILSIM_MOCKS/programs/Mock-$($Name.ToLowerInvariant()).ps1")
    $file.Exists ? $file.FullName : $null
}

# Loads the mocks into this runspace. Their variables begin afresh.
function Import-Mock {
    if (-not $env:FAILSIM_MOCKS) { return }
    # Outside the sandbox, the mocks keep their own folder as $PSScriptRoot.
    $file = $env:FAILSIM_CHANNEL ? "$env:FAILSIM_MOCKS/mocks.ps1" :
        [IO.File]::ReadAllText("$env:FAILSIM_MOCKS/mocks.source")
    $tree = [Management.Automation.Language.Parser]::ParseInput(
        [IO.File]::ReadAllText("$env:FAILSIM_MOCKS/mocks.ps1"), $file, [ref] $null, [ref] $null)
    $module = [psmoduleinfo]::new($true)
    $listAliases = { Microsoft.PowerShell.Utility\Get-Alias -Scope Script }
    $inherited = @((& $module $listAliases).ForEach({ "$($_.Name) $($_.Definition)" }))
    try { $null = . $module $tree.GetScriptBlock() }
    catch { return Add-MissingCall mocks "of a file that fails to load: $_" }
    foreach ($alias in (& $module $listAliases).Where({ "$($_.Name) $($_.Definition)" -notin $inherited })) {
        Microsoft.PowerShell.Utility\Set-Alias $alias.Name $alias.Definition -Scope Global -Force -Option AllScope
    }
    & "$PSScriptRoot/caller_preferences.ps1" $module $file
    foreach ($name in Get-MockName $tree) {
        $body = & $module {
            param([string] $function)
            $ExecutionContext.InvokeCommand.GetCommand($function, 'Function').ScriptBlock
        } $name
        $null = $ExecutionContext.InvokeProvider.Item.Set("function:global:Mock-$name", $body, $true, $true)
        $command = (Get-MockFile $name) ?? "Mock-$name"
        Microsoft.PowerShell.Utility\Set-Alias $name $command -Scope Global -Force -Option AllScope
    }
}

# Returns the mock of a command, a program or a COM class, if it has one.
function Find-Mock([string] $Name) {
    if (-not $env:FAILSIM_MOCKS) { return }
    $stem = $Name.Trim('"') -replace '^.*[\\/]|\.exe\z'
    foreach ($function in $stem, "$stem.exe") {
        $path = "function:Mock-$function"
        if ($ExecutionContext.InvokeProvider.Item.Exists($path, $true, $true)) {
            if ($file = Get-MockFile $function) {
                return $ExecutionContext.InvokeCommand.GetCommand($file, 'ExternalScript')
            }
            return $ExecutionContext.InvokeProvider.Item.Get($path, $true, $true)[0]
        }
    }
}
