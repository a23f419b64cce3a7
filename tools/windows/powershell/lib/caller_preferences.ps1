# Gives the module of the mocks the preferences of whoever calls a mock. Unlike a cmdlet, a function of a module does
# not see those by itself.
param([psmoduleinfo] $Module, [string] $File)

class CallerPreference : psvariable {
    hidden [string] $File
    hidden [Management.Automation.SessionState] $TopLevel

    CallerPreference([string] $name) : base($name) { }

    [object] get_Value() {
        $state, $isInMock = $this.TopLevel, $false
        foreach ($frame in [runspace]::DefaultRunspace.Debugger.GetCallStack()) {
            $script = $frame.ScriptName
            if ($script -eq $this.File -or $script -like '*/programs/Mock-*.ps1') { $isInMock = $true }
            elseif ($isInMock) {
                $state = ${frame}?.InvocationInfo?.MyCommand?.Module?.SessionState ?? $state
                break
            }
        }
        return $state.PSVariable.GetValue($this.Name)
    }
}

$hidden = [Reflection.BindingFlags] 'NonPublic, Instance'
$context = $ExecutionContext.GetType().GetField('_context', $hidden).GetValue($ExecutionContext)
$internal = $context.GetType().GetProperty('TopLevelSessionState', $hidden).GetValue($context)
$topLevel = $internal.GetType().GetProperty('PublicSessionState', $hidden).GetValue($internal)
foreach ($kind in 'ErrorAction', 'Warning', 'Verbose', 'Debug', 'Information', 'Progress', 'Confirm', 'WhatIf') {
    $variable = [CallerPreference]::new("${kind}Preference")
    $variable.File, $variable.TopLevel = $File, $topLevel
    # A preference that the file has set itself stays.
    $inherited = $topLevel.PSVariable.Get("global:$($variable.Name)")
    $isOwn = $Module.SessionState.PSVariable.Get($variable.Name) -ne $inherited
    if (-not $isOwn) { $Module.SessionState.PSVariable.Set($variable) }
}
