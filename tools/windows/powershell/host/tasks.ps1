# Scheduled tasks, through their cmdlets and the COM object Schedule.Service. As on Windows, a task is an XML file.
#
# No trigger fires. A task runs only when it is started, and has ended when that call returns.

$TaskXmlns = 'http://schemas.microsoft.com/windows/2004/02/mit/task'

function Get-TaskFile([string] $Name) {
    $folder = "$env:FAILSIM_DRIVE/Windows/System32/Tasks/$env:COMPUTERNAME"
    $null = [IO.Directory]::CreateDirectory($folder)
    "$folder/$([uri]::EscapeDataString($Name.TrimStart('\')))"
}

# The name of a task includes its folder.
function Join-TaskName([string] $Folder, [string] $Name) { "$($Folder.Trim('\'))\$Name".TrimStart('\') }

function Get-TaskFolder([string] $Name) { '\' + ($Name.TrimStart('\') -replace '[^\\]*\z') }

function Get-TaskName {
    foreach ($file in [IO.Directory]::GetFiles((Get-TaskFile ''), '*.xml')) {
        [uri]::UnescapeDataString([IO.Path]::GetFileNameWithoutExtension($file))
    }
}

# Without a folder, a name that only one task has means that task.
function Resolve-TaskName([string] $Folder, [string] $Name) {
    $found = @(Get-TaskName).Where({ $_.Split('\')[-1] -eq $Name })
    -not $Folder -and $found.Count -eq 1 ? $found[0] : (Join-TaskName $Folder $Name)
}

function Read-Task([string] $Name) {
    $file = Get-TaskFile $Name
    if (-not [IO.File]::Exists("$file.xml")) {
        throw (New-Refusal CmdletizationQuery_NotFound_TaskName ObjectNotFound "There is no task '$Name'.")
    }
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
        [pscustomobject] @{
            Execute = $action['Command']?.InnerText; Arguments = $action['Arguments']?.InnerText
            WorkingDirectory = $action['WorkingDirectory']?.InnerText
        }
    }
}

function Test-TaskEnabled([xml] $Task) { $Task.DocumentElement['Settings']?['Enabled']?.InnerText -ne 'false' }

function Set-TaskEnabled([string] $Name, [bool] $IsEnabled) {
    $task = Read-Task $Name
    $element = $task.DocumentElement
    foreach ($child in 'Settings', 'Enabled') {
        $element = $element[$child] ?? $element.AppendChild($task.CreateElement($child, $TaskXmlns))
    }
    $element.InnerText = $IsEnabled ? 'true' : 'false'
    Write-Task $Name $task.OuterXml
    Get-TaskObject $Name
}

function Start-Task([string] $Name) {
    if (-not (Test-TaskEnabled (Read-Task $Name))) {
        throw (New-Refusal SCHED_E_TASK_DISABLED InvalidOperation "The task '$Name' is disabled.")
    }
    $code = 0
    $Inner.HasConsole = $true
    try {
        foreach ($action in Get-TaskAction (Read-Task $Name)) {
            $folder = $action.WorkingDirectory ? (Expand-Variable $action.WorkingDirectory) : '.'
            if (-not (Test-Path -LiteralPath $folder -PathType Container)) {
                $code = 0x8007010B  # This is ERROR_DIRECTORY.
                break
            }
            Push-Location -LiteralPath $folder
            try { $code = (Invoke-Builtin "`"$($action.Execute.Trim('"'))`" $($action.Arguments)" '').exit }
            finally { Pop-Location }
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
        TaskName = $Name.Split('\')[-1]; TaskPath = Get-TaskFolder $Name
        LastRunTime = $result.Exists ? $result.LastWriteTime : $null; NextRunTime = $null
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
    $task = New-ComMock @{ Name = $Name.TrimStart('\'); States = [Collections.Queue]::new() } @{
        Run = { Start-Task $this.Name; $this.States.Enqueue(4) }
    }
    $task.PSObject.Properties.Add([psscriptproperty]::new('State', { $this.States.Count ? $this.States.Dequeue() : 3 }))
    $task.PSObject.Properties.Add(
        [psscriptproperty]::new('LastTaskResult', { (Get-TaskInfo $this.Name).LastTaskResult }))
    $task
}

function New-TaskService {
    New-ComMock @{ Connected = $false } @{
        Connect   = { $this.Connected = $true }
        NewTask   = { [pscustomobject] @{ XmlText = '' } }
        GetFolder = {
            param([object] $path)
            New-ComMock @{ Path = $path } @{
                RegisterTask           = {
                    param([object] $name, [object] $xml)
                    Write-Task $name $xml
                    New-RegisteredTask $name
                }
                RegisterTaskDefinition = {
                    param([object] $name, [object] $definition)
                    $this.RegisterTask($name, $definition.XmlText)
                }
                GetTask                = { param([object] $name) New-RegisteredTask $name }
                DeleteTask             = { param([object] $name) Remove-Task $name }
            }
        }
    }
}

function New-ScheduledTaskAction {
    # .SYNOPSIS
    # Creates an action, which names the program that a scheduled task runs.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Execute, [string] $Argument, [string] $WorkingDirectory)
    [pscustomobject] @{ Execute = $Execute; Arguments = $Argument; WorkingDirectory = $WorkingDirectory }
}

# These cmdlets only collect their parameters in an object. A task keeps those objects in its element Data.
function New-ScheduledTaskTrigger {
    # .SYNOPSIS
    # Creates a trigger for a scheduled task. The task stores the trigger, but it never fires.
    [CmdletBinding()]
    param([switch] $AtStartup, [switch] $AtLogOn, [switch] $Once, [switch] $Daily, [switch] $Weekly, [datetime] $At,
        [DayOfWeek[]] $DaysOfWeek, [uint32] $DaysInterval, [uint32] $WeeksInterval, [timespan] $RandomDelay,
        [timespan] $RepetitionInterval, [timespan] $RepetitionDuration, [string] $User)
    [pscustomobject] (@{} + $PSBoundParameters)
}

function New-ScheduledTaskPrincipal {
    # .SYNOPSIS
    # Describes the account of a scheduled task. The task stores the account, but runs as the user who starts it.
    [CmdletBinding()]
    param([string] $UserId, [string] $GroupId, [string] $LogonType,
        [ValidateSet('Limited', 'Highest')] [string] $RunLevel)
    [pscustomobject] (@{} + $PSBoundParameters)
}

function New-ScheduledTaskSettingsSet {
    # .SYNOPSIS
    # Creates the settings of a scheduled task. The task stores the settings, but they have no effect.
    [CmdletBinding()]
    param([switch] $AllowStartIfOnBatteries, [switch] $DontStopIfGoingOnBatteries, [switch] $DontStopOnIdleEnd,
        [switch] $StartWhenAvailable, [switch] $WakeToRun, [switch] $Hidden, [switch] $RunOnlyIfNetworkAvailable,
        [timespan] $ExecutionTimeLimit, [string] $MultipleInstances, [int] $RestartCount, [timespan] $RestartInterval,
        [int] $Priority, [string] $Compatibility)
    [pscustomobject] (@{} + $PSBoundParameters)
}

function New-ScheduledTask {
    # .SYNOPSIS
    # Combines actions, triggers, settings and a principal into a definition for Register-ScheduledTask.
    [CmdletBinding()]
    param([psobject[]] $Action, [psobject[]] $Trigger, [psobject] $Settings, [psobject] $Principal,
        [string] $Description)
    [pscustomobject] @{
        Actions = $Action; Triggers = $Trigger; Settings = $Settings; Principal = $Principal; Description = $Description
    }
}

function Format-TaskXml([psobject] $Task) {
    $element = {
        param([string] $tag, [object] $content)
        "<$tag>$([Security.SecurityElement]::Escape("$content"))</$tag>"
    }
    $actions = foreach ($one in $Task.Actions) {
        "<Exec>$(& $element Command $one.Execute)$(& $element Arguments $one.Arguments)" +
            "$(& $element WorkingDirectory $one.WorkingDirectory)</Exec>"
    }
    $data = [Management.Automation.PSSerializer]::Serialize(@{
            Triggers = $Task.Triggers; Settings = $Task.Settings; Principal = $Task.Principal
        }, 4)
    "<Task xmlns='$TaskXmlns'><RegistrationInfo>$(& $element Description $Task.Description)</RegistrationInfo>" +
        "$(& $element Data $data)<Actions>$actions</Actions></Task>"
}

function Get-TaskObject([string] $Name) {
    $task = Read-Task $Name
    $text = $task.DocumentElement['Data']?.InnerText
    $data = $text -like '<Objs *' ? [Management.Automation.PSSerializer]::Deserialize($text) : @{}
    [pscustomobject] @{
        TaskPath = Get-TaskFolder $Name; TaskName = $Name.Split('\')[-1]
        State = (Test-TaskEnabled $task) ? 'Ready' : 'Disabled'; Actions = @(Get-TaskAction $task)
        Triggers = $data['Triggers']; Principal = $data['Principal']
        Settings = $data['Settings'] ?? [pscustomobject] @{} |
            Add-Member Enabled (Test-TaskEnabled $task) -Force -PassThru
        Description = $task.SelectSingleNode('//*[local-name()="Description"]')?.InnerText
    }
}

function Register-ScheduledTask {
    # .SYNOPSIS
    # Stores a scheduled task on the node. No trigger fires, so the task runs only when it is started.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $TaskName, [psobject[]] $Action, [string] $Xml, [string] $Description,
        [string] $User, [string] $Password, [ValidateSet('Limited', 'Highest')] [string] $RunLevel = 'Limited',
        [switch] $Force, [string] $TaskPath, [psobject[]] $Trigger, [psobject] $Settings, [psobject] $Principal,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject)
    Invoke-Step $PSCmdlet {
        $name = Join-TaskName $TaskPath $TaskName
        $task = ($InputObject ?? (New-ScheduledTask $Action $Trigger $Settings $Principal)).PSObject.Copy()
        if (-not $Force -and [IO.File]::Exists("$(Get-TaskFile $name).xml")) {
            throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The task '$name' already exists.")
        }
        if ($User -or -not $task.Principal) {
            $task.Principal = New-ScheduledTaskPrincipal ($User ? $User : $env:USERNAME) -RunLevel $RunLevel
        }
        if ($Description) { $task.Description = $Description }
        Write-Task $name ($Xml ? $Xml : (Format-TaskXml $task))
        if ($task.Triggers) {
            Add-Asked parameter 'Register-ScheduledTask -Trigger' -Missing
            Write-Caution $PSCmdlet 'No trigger fires. The task runs only when it is started.'
        }
        $isDisabled = $task.PSObject.Properties['State']?.Value -eq 'Disabled'
        $isDisabled ? (Set-TaskEnabled $name $false) : (Get-TaskObject $name)
    } $TaskName
}

function Get-ScheduledTask {
    # .SYNOPSIS
    # Gets the scheduled tasks that scripts have registered on the node.
    [CmdletBinding()]
    param([string[]] $TaskName, [string[]] $TaskPath)
    Invoke-Step $PSCmdlet {
        $tasks = @(Get-TaskName | ForEach-Object { Get-TaskObject $_ })
        Select-Matching $PSCmdlet $tasks @{ TaskName = 'TaskName'; TaskPath = 'TaskPath' }
    } $TaskName
}

$TaskVerbs = @{
    'Start-ScheduledTask' = 'Start-Task'; 'Unregister-ScheduledTask' = 'Remove-Task'
    'Get-ScheduledTaskInfo' = 'Get-TaskInfo'
    'Enable-ScheduledTask' = { param([string] $name) Set-TaskEnabled $name $true }
    'Disable-ScheduledTask' = { param([string] $name) Set-TaskEnabled $name $false }
    'Export-ScheduledTask' = { param([string] $name) (Read-Task $name).OuterXml }
}
foreach ($command in $TaskVerbs.Keys) {
    Add-Command $command {
        # .SYNOPSIS
        # Starts, enables, disables, exports or unregisters a scheduled task, or gets the result of its last run. A
        # started task has ended when the cmdlet returns.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [string] $TaskName,
            [Parameter(ValueFromPipelineByPropertyName)] [string] $TaskPath)
        process {
            $change = $TaskVerbs[$MyInvocation.MyCommand.Name]
            Invoke-Step $PSCmdlet {
                if (Confirm-Change $PSCmdlet $TaskName) { & $change (Resolve-TaskName $TaskPath $TaskName) }
            } $TaskName
        }
    }
}
