# Stores and runs the scheduled tasks of a computer. A task is a record with its XML. It runs when a script starts it,
# and has ended when that call returns. The gateway also starts it after a boot if it has a start-up trigger.

$TaskXmlns = 'http://schemas.microsoft.com/windows/2004/02/mit/task'
$TaskIsRunning, $TaskHasNotRun, $TaskWasTerminated = 0x41301, 0x41303, 0x41306

# The name of a task includes its folder.
function Join-TaskName([string] $Folder, [string] $Name) { "$($Folder.Trim('\'))\$Name".TrimStart('\') }

function Get-TaskFolder([string] $Name) { '\' + ($Name.TrimStart('\') -replace '[^\\]*\z') }

# Without a folder, a name that only one task has means that task.
function Resolve-TaskName([string] $Folder, [string] $Name) {
    $full = Join-TaskName $Folder $Name
    if ($Folder -or (Get-Record $env:COMPUTERNAME ScheduledTask $full)) { return $full }
    $found = @(Get-RecordName $env:COMPUTERNAME ScheduledTask).Where({ $_.Split('\')[-1] -eq $Name })
    $found.Count -eq 1 ? $found[0] : $full
}

function Get-TaskRecord([string] $Name) {
    $record = Get-Record $env:COMPUTERNAME ScheduledTask $Name.TrimStart('\')
    if ($record) { return $record }
    throw (New-Refusal CmdletizationQuery_NotFound_TaskName ObjectNotFound "There is no task '$Name'.")
}

function Read-Task([string] $Name) { [xml] (Get-TaskRecord $Name).fields.Xml }

function Get-TaskRun([string] $Name) { (Get-Record $env:COMPUTERNAME ScheduledTaskRun $Name.TrimStart('\'))?.fields }

function Test-TaskEnabled([xml] $Task) { $Task.DocumentElement['Settings']?['Enabled']?.InnerText -ne 'false' }

function Get-StartupDelay([xml] $Task) {
    $text = $Task.SelectSingleNode('//*[local-name()="BootTrigger"]/*[local-name()="Delay"]')?.InnerText
    try { $text ? [Xml.XmlConvert]::ToTimeSpan($text) : [timespan]::Zero }
    catch [FormatException] {
        throw (New-Refusal InvalidTask InvalidArgument "The delay '$text' is not a duration such as PT5M.")
    }
}

function ConvertTo-TaskField([string] $Xml) {
    $task = $Xml -as [xml]
    if (-not ${task}?.SelectSingleNode('//*[local-name()="Exec"]')) {
        throw (New-Refusal InvalidTask InvalidArgument 'The task is not valid XML with an action that runs a program.')
    }
    $null = Get-StartupDelay $task
    $triggers = $task.SelectNodes('//*[local-name()="BootTrigger"][not(*[local-name()="Enabled"]="false")]')
    @{ Xml = $Xml; RunsAtStartup = $triggers.Count -gt 0 -and (Test-TaskEnabled $task) }
}

function Write-Task([string] $Name, [string] $Xml, [switch] $MustBeNew) {
    Update-Record $env:COMPUTERNAME ScheduledTask $Name.TrimStart('\') {
        param([hashtable] $existing)
        if ($existing -and $MustBeNew) {
            throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The task '$Name' already exists.")
        }
        ConvertTo-TaskField $Xml
    }
}

function Remove-Task([string] $Name) {
    $key = (Get-TaskRecord $Name).key
    Submit-Record $env:COMPUTERNAME @(
        foreach ($class in 'ScheduledTask', 'ScheduledTaskRun') { @{ class = $class; key = $key; remove = $true } })
}

function Get-TaskAction([xml] $Task) {
    foreach ($action in $Task.SelectNodes('//*[local-name()="Exec"]')) {
        [pscustomobject] @{
            Execute = $action['Command']?.InnerText; Arguments = $action['Arguments']?.InnerText
            WorkingDirectory = $action['WorkingDirectory']?.InnerText
        }
    }
}

function Set-TaskEnabled([string] $Name, [bool] $IsEnabled) {
    Update-Record $env:COMPUTERNAME ScheduledTask $Name {
        $task = Read-Task $Name
        $element = $task.DocumentElement
        foreach ($child in 'Settings', 'Enabled') {
            $element = $element[$child] ?? $element.AppendChild($task.CreateElement($child, $TaskXmlns))
        }
        $element.InnerText = $IsEnabled ? 'true' : 'false'
        ConvertTo-TaskField $task.OuterXml
    }
    Get-TaskObject $Name
}

# Returns the exit code of the last action.
function Invoke-TaskAction([xml] $Task) {
    $code, $Inner.HasConsole = 0, $true
    try {
        foreach ($action in Get-TaskAction $Task) {
            $folder = $action.WorkingDirectory ? (Expand-Variable $action.WorkingDirectory) : '.'
            if (-not (Test-Path -LiteralPath $folder -PathType Container)) { return 0x8007010B }  # ERROR_DIRECTORY
            Push-Location -LiteralPath $folder
            try { $code = (Invoke-Builtin "`"$($action.Execute.Trim('"'))`" $($action.Arguments)" '').exit }
            finally { Pop-Location }
        }
    }
    finally { $Inner.HasConsole = $false }
    $code
}

function Start-Task([string] $Name) {
    $computer, $task = $env:COMPUTERNAME, (Get-TaskRecord $Name)
    if (-not (Test-TaskEnabled $task.fields.Xml)) {
        throw (New-Refusal SCHED_E_TASK_DISABLED InvalidOperation "The task '$Name' is disabled.")
    }
    # The operator's code must not run in a sandbox of the Administrator, so the gateway runs it in another one.
    if (-not (Test-Manager .) -and $task.fields.Role -ne 'break' -and $env:USERNAME -ne 'operator') {
        $null = Invoke-Api (Get-GatewayConnection) POST start-task @{ computer = $computer; name = $task.key }
        while ((Get-TaskRun $Name)?.Result -eq $TaskIsRunning) { Start-Sleep -Milliseconds 100 }
        return
    }
    $now = (Get-NodeTime (Find-Computer $computer)).ToUnixTimeMilliseconds()
    Set-Record $computer ScheduledTaskRun $task.key @{ StartedAt = $now; Result = $TaskIsRunning }
    $result = $TaskWasTerminated
    try { $result = Invoke-TaskAction $task.fields.Xml }
    finally {
        # A task may have unregistered itself.
        Update-Record $computer ScheduledTaskRun $task.key {
            param([hashtable] $run)
            if ($run) { @{ Result = $result } }
        }
    }
}

function Get-TaskInfo([string] $Name) {
    $run = (Get-TaskRun (Get-TaskRecord $Name).key) ?? @{ StartedAt = $null; Result = $TaskHasNotRun }
    [pscustomobject] @{
        TaskName = $Name.Split('\')[-1]; TaskPath = Get-TaskFolder $Name
        LastRunTime = $run.StartedAt ? [DateTimeOffset]::FromUnixTimeMilliseconds($run.StartedAt).LocalDateTime : $null
        NextRunTime = $null; LastTaskResult = [int] $run.Result
    }
}
