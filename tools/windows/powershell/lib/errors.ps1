# Error handling. Code below a cmdlet throws a refusal, which is converted to the error that the Windows cmdlet writes.

function New-Refusal([string] $Id, [Management.Automation.ErrorCategory] $Category, [string] $Message) {
    $refusal = [ApplicationException]::new($Message)
    $refusal.Data['Id'] = $Id
    $refusal.Data['Category'] = $Category
    $refusal
}

# For a class or a parameter that is not simulated. Any other NotSimulated counts against its cmdlet.
function New-Lack([string] $Kind, [string] $Name, [string] $Message) {
    $refusal = New-Refusal NotSimulated NotImplemented $Message
    $refusal.Data['Lack'] = $Kind, $Name
    $refusal
}

# Of an error of the interface or the command line (docs/reference/errors.md).
function ConvertTo-Refusal([hashtable] $Answer) {
    $category = switch -Wildcard ($Answer.name) {
        *_NOT_FOUND { 'ObjectNotFound' }
        *_EXISTS { 'ResourceExists' }
        ERROR_ACCESS_DENIED { 'PermissionDenied' }
        default { 'InvalidOperation' }
    }
    $refusal = New-Refusal $Answer.name $category $Answer.message
    $refusal.HResult = $Answer.code -le 0xFFFF ? 0x80070000 + $Answer.code : $Answer.code - 4GB
    $refusal.Data['Code'], $refusal.Data['Next'] = $Answer.code, $Answer['next']
    $refusal
}

# Scripts compare the whole sentence, so the cause stands in RecommendedAction.
function New-ServiceRefusal([string] $Cause) {
    $refusal = New-Refusal ClusterEndpointNotRegistered ConnectionError `
        'The cluster service is not running.  Make sure that the service is running on all nodes in the cluster.'
    $refusal.Data['Next'] = $Cause
    $refusal
}

function New-UnformedRefusal {
    New-ServiceRefusal 'The computer has not joined a cluster. Create one with New-Cluster.'
}

function Write-Refusal([Management.Automation.PSCmdlet] $Cmdlet, [Exception] $Refusal, [object] $Target) {
    $command = $Cmdlet.MyInvocation.MyCommand
    Add-Asked cmdlet $command.Name
    if ($Refusal.Data['Id'] -eq 'NotSimulated') {
        $kind, $name = $Refusal.Data['Lack'] ?? ('cmdlet', $command.Name)
        Add-MissingCall $kind $name
    }
    $word = $command.Name.Replace('-', '')
    $type, $class = switch ($command.ModuleName) {
        FailoverClusters { $Types.ClusterCmdletException, "$Clustering.${word}Command" }
        Hyper-V { $Types.VirtualizationException, "$HyperV.Commands.$word" }
        default { [InvalidOperationException], "Microsoft.PowerShell.Commands.${word}Command" }
    }
    $form = @{
        Id = $Refusal.Data['Id']; Class = $class; Category = $Refusal.Data['Category']; HResult = $Refusal.HResult
        Message = $Refusal.Message; Detail = ''; Next = $Refusal.Data['Next']
    }
    $ErrorLogs = Get-ErrorLog $Cmdlet
    if ($command.ModuleName -in 'FailoverClusters', 'Hyper-V') { Set-WindowsErrorForm $form $command $Refusal $Target }
    $exception = $type::new($form.Message)
    $exception.HResult = $form.HResult
    if ($env:FAILSIM_MISSING) {  # The category that Windows shows may hide the cause.
        $exception.Data['Category'] = $Refusal.Data['TrueCategory'] ?? $Refusal.Data['Category']
    }
    $record = [Management.Automation.ErrorRecord]::new($exception, $form.Id, $form.Category, $Target)
    $record.ErrorDetails = $form.Detail ? "$($form.Message)`r`n    $($form.Detail)" : $form.Message
    $record.ErrorDetails.RecommendedAction = $form.Next
    # The id of a function's error ends in the function's name, and nothing public changes that.
    $record.GetType().GetField('_serializedFullyQualifiedErrorId', 'NonPublic, Instance').SetValue(
        $record, "$($form.Id),$($form.Class)")
    Write-Record $Cmdlet $record
}

function Add-CmdletFailure([Management.Automation.PSCmdlet] $Cmdlet, [Management.Automation.ErrorRecord] $Record) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if ($bound['WhatIf'] ?? $Cmdlet.GetVariableValue('WhatIfPreference')) { return }
    Add-FailedChange $Cmdlet.MyInvocation.MyCommand $Record (Get-RequestOrigin) $bound
}

# A module does not inherit the preferences of the script that calls it: these three fetch them.
function Write-Record([Management.Automation.PSCmdlet] $Cmdlet, [Management.Automation.ErrorRecord] $Record) {
    # One of our cmdlets may expect the error of another.
    $call = $Cmdlet.MyInvocation
    if ($env:FAILSIM_MISSING -and -not $call.ScriptName.StartsWith($OwnFolder)) { Add-CmdletFailure $Cmdlet $Record }
    $ErrorActionPreference = $Cmdlet.GetVariableValue('ErrorActionPreference')
    $Cmdlet.WriteError($Record)
}

function Write-Caution([Management.Automation.PSCmdlet] $Cmdlet, [string] $Text) {
    $WarningPreference = $Cmdlet.GetVariableValue('WarningPreference')
    $Cmdlet.WriteWarning($Text)
}

# -WhatIf and -Confirm; with -Ask also the question that -Force spares.
function Confirm-Change([Management.Automation.PSCmdlet] $Cmdlet, [string] $Target, [switch] $Ask) {
    $WhatIfPreference = $Cmdlet.GetVariableValue('WhatIfPreference')
    $ConfirmPreference = $Cmdlet.GetVariableValue('ConfirmPreference')
    if (-not $Cmdlet.ShouldProcess($Target)) { return $false }
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if (-not $Ask -or $bound['Force'] -or $bound.ContainsKey('Confirm')) { return $true }
    try { $Cmdlet.ShouldContinue("Continue with '$Target'?", $Cmdlet.MyInvocation.MyCommand.Name) }
    catch {
        if ($_.Exception.GetBaseException() -isnot [Management.Automation.PSInvalidOperationException]) { throw }
        $global:Error.RemoveAt(0)  # the refusal takes its place
        $message = "This session cannot prompt to confirm the change to '$Target': add -Force."
        throw (New-Refusal NotConfirmed InvalidOperation $message)
    }
}

# PowerShell records even an error that is caught, but scripts count one error for one failure. During a step, the logs
# include the cmdlet's -ErrorVariable.
$ErrorLogs = , $global:Error
function Get-ErrorLog([Management.Automation.PSCmdlet] $Cmdlet) {
    $variable = $Cmdlet.MyInvocation.BoundParameters['ErrorVariable']
    $logs = , $global:Error
    if ($variable) { $logs += , $Cmdlet.SessionState.PSVariable.GetValue($variable.TrimStart('+')) }
    , $logs
}

function Clear-Refusal([Exception] $Refusal) {
    foreach ($log in $ErrorLogs) {
        foreach ($noted in @($log)) {
            $cause = $noted -is [Management.Automation.ErrorRecord] ? $noted.Exception : $noted
            if ($cause -is [Exception] -and $cause.GetBaseException() -eq $Refusal) { $log.Remove($noted) }
        }
    }
}

# Runs a step of a cmdlet. Its output is held back, so that no error of a later command is caught here.
function Invoke-Step([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Step, [object] $Target) {
    Add-Asked cmdlet $Cmdlet.MyInvocation.MyCommand.Name
    $ErrorLogs = Get-ErrorLog $Cmdlet
    try { $output = & $Step $Target }
    catch [ApplicationException] {
        $refusal = $_.Exception
        if (-not $refusal.Data['Id']) { throw }
        Clear-Refusal $refusal
        Write-Refusal $Cmdlet $refusal $Target
        return
    }
    catch [Management.Automation.RuntimeException] {
        if ($env:FAILSIM_MISSING) { Add-MissingFromError $_ }
        throw
    }
    $output
}

# For a cmdlet that needs several requests: if one is refused, $Undo takes the earlier ones back.
function Invoke-OrUndo([scriptblock] $Change, [scriptblock] $Undo) {
    try { & $Change }
    catch [ApplicationException] {
        $refusal = $_.Exception
        $null = & $Undo
        throw $refusal
    }
}

# Repeats a conditional write while other clients get ahead of it. Each conflict means that one of them has succeeded.
function Invoke-UntilUncontended([scriptblock] $Attempt) {
    $giveUpAt = [Environment]::TickCount64 + $PatienceMs
    while ($true) {
        try { return & $Attempt }
        catch [ApplicationException] {
            if ($_.Exception.Data['Id'] -ne 'ERROR_REVISION_MISMATCH' -or [Environment]::TickCount64 -gt $giveUpAt) {
                throw
            }
            Clear-Refusal $_.Exception
        }
    }
}
