# Scheduled tasks, through their cmdlets and the COM object Schedule.Service. As on Windows, a task is an XML file.
#
# No trigger fires. A task runs only when it is started, and has ended when that call returns.

$TaskXmlns = 'http://schemas.microsoft.com/windows/2004/02/mit/task'

function Get-TaskFile([string] $Name) {
    $folder = "$env:FAILSIM_DRIVE/Windows/System32/Tasks/$env:COMPUTERNAME"
    $null = [IO.Directory]::CreateDirectory($folder)
    "$folder/$([uri]::EscapeDataString($Name.TrimStart('\')))"
}

function Read-Task([string] $Name) {
    $file = Get-TaskFile $Name
    if (-not [IO.File]::Exists("$file.xml")) { throw (New-Refusal CmdletizationQuery_NotFound_TaskName ObjectNotFound "There is no task '$Name'.") }
    [xml] [IO.File]::ReadAllText("$file.xml")
}

function Write-Task([string] $Name, [string] $Xml) {
    if (-not ($Xml -as [xml])?.SelectSingleNode('//*[local-name()="Exec"]')) {
        throw (New-Refusal InvalidTask InvalidArgument 'The task is not valid XML with an action that runs a program.')
    }
    [IO.File]::WriteAllText("$(Get-TaskFile $Name).xml", $Xml)
}

function Remove-Task([string] $Name) {
    $null = Read-Task $Name
    foreach ($extension in 'xml', 'result') { [IO.File]::Delete("$(Get-TaskFile $Name).$extension") }
}

function Get-TaskAction([xml] $Task) {
    foreach ($action in $Task.SelectNodes('//*[local-name()="Exec"]')) {
        [pscustomobject] @{ Execute = $action['Command']?.InnerText; Arguments = $action['Arguments']?.InnerText }
    }
}

function Test-TaskEnabled([xml] $Task) { $Task.DocumentElement['Settings']?['Enabled']?.InnerText -ne 'false' }

function Set-TaskEnabled([string] $Name, [bool] $IsEnabled) {
    $task = Read-Task $Name
    $element = $task.DocumentElement
    foreach ($child in 'Settings', 'Enabled') { $element = $element[$child] ?? $element.AppendChild($task.CreateElement($child, $TaskXmlns)) }
    $element.InnerText = $IsEnabled ? 'true' : 'false'
    Write-Task $Name $task.OuterXml
    Get-ScheduledTask $Name
}

function Start-Task([string] $Name) {
    if (-not (Test-TaskEnabled (Read-Task $Name))) { throw (New-Refusal SCHED_E_TASK_DISABLED InvalidOperation "The task '$Name' is disabled.") }
    $code = 0
    $Inner.HasConsole = $true
    try {
        foreach ($action in Get-TaskAction (Read-Task $Name)) {
            $code = (Invoke-Builtin "`"$($action.Execute.Trim('"'))`" $($action.Arguments)" '').exit
        }
    }
    finally { $Inner.HasConsole = $false }
    [IO.File]::WriteAllText("$(Get-TaskFile $Name).result", "$code")
}

# 0x41303 is SCHED_S_TASK_HAS_NOT_RUN.
function Get-TaskInfo([string] $Name) {
    $null = Read-Task $Name
    $result = [IO.FileInfo]::new("$(Get-TaskFile $Name).result")
    [pscustomobject] @{
        TaskName = $Name.TrimStart('\'); TaskPath = '\'; LastRunTime = $result.Exists ? $result.LastWriteTime : $null; NextRunTime = $null
        LastTaskResult = $result.Exists ? [int] [IO.File]::ReadAllText($result.FullName) : 0x41303
    }
}

function New-ComMock([hashtable] $Properties, [hashtable] $Methods) {
    $object = [pscustomobject] $Properties
    foreach ($name in $Methods.Keys) { $object.PSObject.Methods.Add([psscriptmethod]::new($name, $Methods[$name])) }
    $object
}

# Callers wait for the state Running (4) and then for Ready (3), so the first read after a start says Running.
function New-RegisteredTask([string] $Name) {
    $null = Read-Task $Name
    $task = New-ComMock @{ Name = $Name.TrimStart('\'); States = [Collections.Queue]::new() } @{ Run = { Start-Task $this.Name; $this.States.Enqueue(4) } }
    $task.PSObject.Properties.Add([psscriptproperty]::new('State', { $this.States.Count ? $this.States.Dequeue() : 3 }))
    $task.PSObject.Properties.Add([psscriptproperty]::new('LastTaskResult', { (Get-TaskInfo $this.Name).LastTaskResult }))
    $task
}

function New-TaskService {
    New-ComMock @{ Connected = $false } @{
        Connect   = { $this.Connected = $true }
        NewTask   = { [pscustomobject] @{ XmlText = '' } }
        GetFolder = {
            New-ComMock @{ Path = $args[0] } @{
                RegisterTask           = { Write-Task $args[0] $args[1]; New-RegisteredTask $args[0] }
                RegisterTaskDefinition = { $this.RegisterTask($args[0], $args[1].XmlText) }
                GetTask                = { New-RegisteredTask $args[0] }
                DeleteTask             = { Remove-Task $args[0] }
            }
        }
    }
}

function New-ScheduledTaskAction {
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Execute, [string] $Argument)
    [pscustomobject] @{ Execute = $Execute; Arguments = $Argument }
}

# These cmdlets only collect their parameters in an object, which Register-ScheduledTask ignores with a warning.
function New-ScheduledTaskTrigger {
    [CmdletBinding()]
    param([switch] $AtStartup, [switch] $AtLogOn, [switch] $Once, [switch] $Daily, [switch] $Weekly, [datetime] $At, [DayOfWeek[]] $DaysOfWeek,
        [uint32] $DaysInterval, [uint32] $WeeksInterval, [timespan] $RandomDelay, [timespan] $RepetitionInterval, [timespan] $RepetitionDuration, [string] $User)
    [pscustomobject] (@{} + $PSBoundParameters)
}

function New-ScheduledTaskPrincipal {
    [CmdletBinding()]
    param([string] $UserId, [string] $GroupId, [string] $LogonType, [ValidateSet('Limited', 'Highest')] [string] $RunLevel)
    [pscustomobject] (@{} + $PSBoundParameters)
}

function New-ScheduledTaskSettingsSet {
    [CmdletBinding()]
    param([switch] $AllowStartIfOnBatteries, [switch] $DontStopIfGoingOnBatteries, [switch] $DontStopOnIdleEnd, [switch] $StartWhenAvailable,
        [switch] $WakeToRun, [switch] $Hidden, [switch] $RunOnlyIfNetworkAvailable, [timespan] $ExecutionTimeLimit, [string] $MultipleInstances,
        [int] $RestartCount, [timespan] $RestartInterval, [int] $Priority, [string] $Compatibility)
    [pscustomobject] (@{} + $PSBoundParameters)
}

function Register-ScheduledTask {
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $TaskName, [psobject[]] $Action, [string] $Xml, [string] $Description, [string] $User,
        [string] $Password, [ValidateSet('Limited', 'Highest')] [string] $RunLevel, [switch] $Force,
        [psobject[]] $Trigger, [psobject] $Settings, [psobject] $Principal)
    Write-Unsimulated $PSCmdlet Trigger, Settings, Principal
    Invoke-Step $PSCmdlet {
        if (-not $Force -and [IO.File]::Exists("$(Get-TaskFile $TaskName).xml")) {
            throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The task '$TaskName' already exists.")
        }
        $escape = { [Security.SecurityElement]::Escape("$($args[0])") }
        $actions = foreach ($one in $Action) { "<Exec><Command>$(& $escape $one.Execute)</Command><Arguments>$(& $escape $one.Arguments)</Arguments></Exec>" }
        $about = "<RegistrationInfo><Description>$(& $escape $Description)</Description></RegistrationInfo>"
        Write-Task $TaskName ($Xml ? $Xml : "<Task xmlns='$TaskXmlns'>$about<Actions>$actions</Actions></Task>")
        Get-ScheduledTask $TaskName
    } $TaskName
}

function Get-ScheduledTask {
    [CmdletBinding()]
    param([string[]] $TaskName = '*')
    $all = foreach ($file in [IO.Directory]::GetFiles((Get-TaskFile ''), '*.xml')) {
        @{ Name = [uri]::UnescapeDataString([IO.Path]::GetFileNameWithoutExtension($file)) }
    }
    foreach ($name in $TaskName) {
        Invoke-Step $PSCmdlet {
            foreach ($found in Select-Named @($all) $name (New-Refusal CmdletizationQuery_NotFound_TaskName ObjectNotFound "There is no task '$name'.")) {
                $task = Read-Task $found.Name
                [pscustomobject] @{
                    TaskPath = '\'; TaskName = $found.Name; State = (Test-TaskEnabled $task) ? 'Ready' : 'Disabled'; Actions = @(Get-TaskAction $task)
                    Settings = [pscustomobject] @{ Enabled = Test-TaskEnabled $task }
                    Description = $task.SelectSingleNode('//*[local-name()="Description"]')?.InnerText
                }
            }
        } $name
    }
}

$TaskVerbs = @{
    'Start-ScheduledTask' = 'Start-Task'; 'Unregister-ScheduledTask' = 'Remove-Task'; 'Get-ScheduledTaskInfo' = 'Get-TaskInfo'
    'Enable-ScheduledTask' = { Set-TaskEnabled $args[0] $true }; 'Disable-ScheduledTask' = { Set-TaskEnabled $args[0] $false }
    'Export-ScheduledTask' = { (Read-Task $args[0]).OuterXml }
}
foreach ($command in $TaskVerbs.Keys) {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [string] $TaskName)
        process { Invoke-Step $PSCmdlet { if (Confirm-Change $PSCmdlet $TaskName) { & $TaskVerbs[$PSCmdlet.MyInvocation.MyCommand.Name] $TaskName } } $TaskName }
    }
}
