# The cmdlets of scheduled tasks, and the COM object Schedule.Service. task_store.ps1 stores and runs the tasks.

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
    # Creates a trigger for a scheduled task. Only -AtStartup fires. Its Delay counts only with --script.
    [CmdletBinding()]
    param([switch] $AtStartup, [switch] $AtLogOn, [switch] $Once, [switch] $Daily, [switch] $Weekly, [datetime] $At,
        [DayOfWeek[]] $DaysOfWeek, [uint32] $DaysInterval, [uint32] $WeeksInterval, [timespan] $RandomDelay,
        [timespan] $RepetitionInterval, [timespan] $RepetitionDuration, [string] $User)
    [pscustomobject] (@{ Enabled = $true; Delay = $null } + $PSBoundParameters)
}

function New-ScheduledTaskPrincipal {
    # .SYNOPSIS
    # Describes the account of a scheduled task. The task stores it, but runs with the role of its last editor.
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

function Test-StartupTrigger([psobject] $Trigger) { "$($Trigger.PSObject.Properties['AtStartup']?.Value)" -eq 'True' }

# Warns of triggers that never fire.
function Write-IdleTrigger([Management.Automation.PSCmdlet] $Cmdlet, [psobject[]] $Triggers) {
    if (-not $Triggers -or -not $Triggers.Where({ -not (Test-StartupTrigger $_) })) { return }
    Add-Asked parameter "$($Cmdlet.MyInvocation.MyCommand.Name) -Trigger" -Missing
    Write-Caution $Cmdlet 'Only start-up triggers fire. The other triggers are stored.'
}

function Format-TaskXml([psobject] $Task) {
    $element = {
        param([string] $tag, [object] $content)
        "<$tag>$(ConvertTo-XmlText "$content")</$tag>"
    }
    $actions = foreach ($one in $Task.Actions) {
        "<Exec>$(& $element Command $one.Execute)$(& $element Arguments $one.Arguments)" +
            "$(& $element WorkingDirectory $one.WorkingDirectory)</Exec>"
    }
    $triggers = foreach ($one in $Task.Triggers) {
        if ((Test-StartupTrigger $one) -and $one.Enabled) {
            $delay = $one.PSObject.Properties['Delay']?.Value
            "<BootTrigger>$($delay ? (& $element Delay $delay) : '')</BootTrigger>"
        }
    }
    $data = [Management.Automation.PSSerializer]::Serialize(@{
            Triggers = $Task.Triggers; Settings = $Task.Settings; Principal = $Task.Principal
        }, 4)
    "<Task xmlns='$TaskXmlns'><RegistrationInfo>$(& $element Description $Task.Description)</RegistrationInfo>" +
        "<Triggers>$triggers</Triggers>$(& $element Data $data)<Actions>$actions</Actions></Task>"
}

function Get-TaskObject([string] $Name) {
    $task = Read-Task $Name
    $text = $task.DocumentElement['Data']?.InnerText
    $data = $text -like '<Objs *' ? [Management.Automation.PSSerializer]::Deserialize($text) : @{}
    [pscustomobject] @{
        TaskPath = Get-TaskFolder $Name; TaskName = $Name.Split('\')[-1]
        State = (Get-TaskRun $Name)?.Result -eq $TaskIsRunning ? 'Running' :
            (Test-TaskEnabled $task) ? 'Ready' : 'Disabled'
        Actions = @(Get-TaskAction $task)
        Triggers = $data['Triggers']; Principal = $data['Principal']
        Settings = $data['Settings'] ?? [pscustomobject] @{} |
            Add-Member Enabled (Test-TaskEnabled $task) -Force -PassThru
        Description = $task.SelectSingleNode('//*[local-name()="Description"]')?.InnerText
    }
}

function Register-ScheduledTask {
    # .SYNOPSIS
    # Stores a scheduled task on the node. It runs when it is started, and after a boot if it has such a trigger.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $TaskName, [psobject[]] $Action, [string] $Xml, [string] $Description,
        [string] $User, [string] $Password, [ValidateSet('Limited', 'Highest')] [string] $RunLevel = 'Limited',
        [switch] $Force, [string] $TaskPath, [psobject[]] $Trigger, [psobject] $Settings, [psobject] $Principal,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject)
    Invoke-Step $PSCmdlet {
        $name = Join-TaskName $TaskPath $TaskName
        $task = ($InputObject ?? (New-ScheduledTask $Action $Trigger $Settings $Principal)).PSObject.Copy()
        if ($User -or -not $task.Principal) {
            $task.Principal = New-ScheduledTaskPrincipal ($User ? $User : $env:USERNAME) -RunLevel $RunLevel
        }
        if ($Description) { $task.Description = $Description }
        Write-Task $name ($Xml ? $Xml : (Format-TaskXml $task)) -MustBeNew:(-not $Force)
        Write-IdleTrigger $PSCmdlet $task.Triggers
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
        $tasks = @(foreach ($key in Get-RecordName $env:COMPUTERNAME ScheduledTask) {
                @{ Key = $key; TaskName = $key.Split('\')[-1]; TaskPath = Get-TaskFolder $key }
            })
        foreach ($task in Select-Matching $PSCmdlet $tasks @{ TaskName = 'TaskName'; TaskPath = 'TaskPath' }) {
            Get-TaskObject $task.Key
        }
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
