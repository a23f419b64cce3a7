# A reusable runspace with the modules loaded. Opening a runspace costs far more than running a job, so whatever a job
# adds is removed afterwards. A new runspace is opened only after a job has changed something that existed before it.

$Modules = "$PSHOME/Modules/Microsoft.PowerShell.Management", "$PSScriptRoot/../FailoverClusters",
    "$PSScriptRoot/../Hyper-V", "$PSScriptRoot/../ClusterAwareUpdating", "$PSScriptRoot/windows.psm1"
$Automatic = '?', '^', '$', 'args', 'input', 'MyInvocation', 'PSBoundParameters', 'PSCommandPath', 'PSScriptRoot',
    'PWD', 'PSCulture', 'PSUICulture', 'PSDefaultParameterValues', 'StackTrace'

function Invoke-InRunspace([runspace] $Runspace, [string] $Script, [object[]] $Arguments = @()) {
    $shell = [powershell]::Create($Runspace).PSBase.AddScript($Script)  # PSBase bypasses runspaces.ps1.
    try {
        foreach ($argument in $Arguments) { $null = $shell.AddArgument($argument) }
        $shell.Invoke()
        if ($shell.Streams.Error.Count) { throw $shell.Streams.Error[0] }
    }
    finally { $shell.Dispose() }
}

# Path -> what it stands for, of every function, alias and variable that a script may set.
function Get-Definition([runspace] $Runspace) {
    $found = @{}
    $drives = [string[]] ('function:', 'alias:', 'variable:')
    foreach ($item in $Runspace.SessionStateProxy.InvokeProvider.ChildItem.Get($drives, $false, $true, $true)) {
        $item = $item.PSObject.BaseObject
        if ($item -is [Management.Automation.AliasInfo]) { $found["alias:$($item.Name)"] = $item.Definition }
        elseif ($item -isnot [psvariable]) { $found["function:$($item.Name)"] = $item.ScriptBlock }
        elseif ($item.Name -notin $Automatic) { $found["variable:$($item.Name)"] = $item.Value }
    }
    $found
}

# Only an error tells that no transcript is left. The copy of the block runs in its caller's session.
$StopTranscripts = {
    if (-not (Microsoft.PowerShell.Core\Get-Module Microsoft.PowerShell.Host)) { return }
    try {
        while ($true) {
            $null = Microsoft.PowerShell.Host\Stop-Transcript -ErrorAction Stop -WhatIf:$false -Confirm:$false
        }
    }
    catch [Management.Automation.PSInvalidOperationException] { }
}.Ast.GetScriptBlock()

# Ends what runs on, and tells the rest of what a job can change for good. PowerShell's own modules may stay.
function Clear-Runspace([runspace] $Runspace) {
    (Invoke-InRunspace $Runspace -Arguments $StopTranscripts {
        $ErrorActionPreference, $WhatIfPreference, $ConfirmPreference, $PSDefaultParameterValues =
            'Continue', $false, 'High', @{}
        Microsoft.PowerShell.Core\Set-PSDebug -Off
        Microsoft.PowerShell.Core\Set-StrictMode -Off
        foreach ($subscriber in @($ExecutionContext.Events.Subscribers)) {
            $ExecutionContext.Events.UnsubscribeEvent($subscriber)
        }
        Microsoft.PowerShell.Core\Get-Job | Microsoft.PowerShell.Core\Remove-Job -Force
        # A parameter of the outer block would become a global variable that the next job can see.
        & { param([scriptblock] $stopTranscripts) . $stopTranscripts } @args
        # These are the modules on the account's disk, such as Storage or one beside the script.
        Microsoft.PowerShell.Core\Get-Module -All | Microsoft.PowerShell.Core\Where-Object Path -Like "$HOME/*" |
            Microsoft.PowerShell.Core\Remove-Module -Force -ErrorAction Ignore
        Microsoft.PowerShell.Utility\Get-Event | Microsoft.PowerShell.Utility\Remove-Event
        $Error.Clear()
        $ExecutionContext.SessionState.Path.LocationStack($null).Count
        $ExecutionContext.SessionState.Drive.GetAll().get_Root()
        (Microsoft.PowerShell.Core\Get-Module).Where({ $_.Name -notlike 'Microsoft.PowerShell.*' }).Path
    }) + $Runspace.InitialSessionState.Types.Count + $Runspace.InitialSessionState.Formats.Count -join "`n"
}

function Open-Session {
    $jobHost = [JobHost]::new()
    $runspace = [runspacefactory]::CreateRunspace($jobHost, [initialsessionstate]::CreateDefault2())
    $runspace.Open()
    $null = Invoke-InRunspace $runspace -Arguments $Modules {
        $ExecutionContext.InvokeCommand.CommandNotFoundAction = { }  # See lib/core.psm1. windows.psm1 replaces it.
        Import-Module $args -ErrorAction Stop
        $ErrorView = 'NormalView'  # with CategoryInfo and FullyQualifiedErrorId, which programs search for
        $ProgressPreference = 'SilentlyContinue'
    }
    @{ Host = $jobHost; Runspace = $runspace; Rest = Clear-Runspace $runspace; Definitions = Get-Definition $runspace }
}

# Whether all is as in $Before again. ResetRunspaceState would do the variables, but leaves $? true for ever.
function Restore-Definition([runspace] $Runspace, [hashtable] $Before) {
    $items = $Runspace.SessionStateProxy.InvokeProvider.Item
    $now = Get-Definition $Runspace
    foreach ($path in $Before.Keys) {
        if (-not [object]::Equals($Before[$path], $now[$path])) {
            if ($path -notlike 'variable:*' -or -not $now.ContainsKey($path)) { return $false }
            $variable = $items.Get($path, $true, $true)[0]
            if ($variable.Options -match 'Constant|ReadOnly') { return $false }
            $variable.Value = $Before[$path]
        }
        $now.Remove($path)
    }
    foreach ($path in $now.Keys) {
        if ($items.Get($path, $true, $true)[0].Options -match 'Constant') { return $false }
        $items.Remove($path, $false, $true, $true)
    }
    $true
}

# Gives a session in which nothing is seen of the last job: this one, or else a new one.
function Reset-Session([hashtable] $Session) {
    $rest = Clear-Runspace $Session.Runspace
    if ($rest -ceq $Session.Rest -and (Restore-Definition $Session.Runspace $Session.Definitions)) { return $Session }
    $Session.Runspace.Dispose()
    Open-Session
}
