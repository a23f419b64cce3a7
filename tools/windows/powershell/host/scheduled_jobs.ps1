# Scheduled jobs. As on Windows, each is a scheduled task in one folder that runs PowerShell. Its output is not kept.

$JobFolder = '\Microsoft\Windows\PowerShell\ScheduledJobs\'

function New-JobTrigger {
    # .SYNOPSIS
    # Creates a trigger for a scheduled job. Only -AtStartup fires. Its delay counts only with --script.
    [CmdletBinding()]
    param([switch] $AtStartup, [switch] $AtLogOn, [switch] $Once, [switch] $Daily, [switch] $Weekly, [datetime] $At,
        [DayOfWeek[]] $DaysOfWeek, [uint32] $DaysInterval, [uint32] $WeeksInterval, [timespan] $RandomDelay,
        [timespan] $RepetitionInterval, [timespan] $RepetitionDuration, [string] $User)
    $trigger = New-ScheduledTaskTrigger @PSBoundParameters
    # Windows waits for the whole of this time after a boot.
    if ($AtStartup -and $RandomDelay) { $trigger.Delay = [Xml.XmlConvert]::ToString($RandomDelay) }
    $trigger
}

function New-ScheduledJobOption {
    # .SYNOPSIS
    # Creates the options of a scheduled job. The job stores the options, but they have no effect.
    [CmdletBinding()]
    param([switch] $RunElevated, [switch] $RequireNetwork, [switch] $StartIfOnBattery, [switch] $WakeToRun,
        [switch] $ContinueIfGoingOnBattery, [switch] $HideInTaskScheduler, [string] $MultipleInstancePolicy)
    [pscustomobject] (@{} + $PSBoundParameters)
}

function ConvertTo-ScheduledJob([psobject] $Task) {
    [pscustomobject] @{
        Name = $Task.TaskName; JobTriggers = $Task.Triggers; Command = $Task.Description; Options = $Task.Settings
        Enabled = $Task.Settings.Enabled
    }
}

function ConvertTo-Literal([string] $Text) {
    "'$([Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($Text))'"
}

function Register-ScheduledJob {
    # .SYNOPSIS
    # Stores a script block or the path of a script as a scheduled task on the node.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Block')]
    param([Parameter(Mandatory, Position = 0)] [ValidatePattern('^[^\\]+\z')] [string] $Name,
        [Parameter(Mandatory, Position = 1, ParameterSetName = 'Block')] [scriptblock] $ScriptBlock,
        [Parameter(Mandatory, Position = 1, ParameterSetName = 'File')] [string] $FilePath, [psobject[]] $Trigger,
        [object[]] $ArgumentList = @(), [psobject] $ScheduledJobOption, [pscredential] $Credential, [switch] $RunNow)
    Invoke-Step $PSCmdlet {
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        $target = $FilePath ? (ConvertTo-Literal (Resolve-DiskPath $FilePath)) : "{$ScriptBlock`n}"
        $values = ConvertTo-Literal ([Management.Automation.PSSerializer]::Serialize($ArgumentList))
        $script = "`$values = @([Management.Automation.PSSerializer]::Deserialize($values)); & $target @values"
        if ($FilePath) { $script += "`nif (-not `$?) { exit (`$LASTEXITCODE ?? 1) }" }
        $encoded = [Convert]::ToBase64String([Text.Encoding]::Unicode.GetBytes($script))
        $action = New-ScheduledTaskAction powershell.exe "-NonInteractive -EncodedCommand $encoded"
        $task = New-ScheduledTask $action $Trigger $ScheduledJobOption -Description "$FilePath$ScriptBlock"
        Write-Task "$JobFolder$Name" (Format-TaskXml $task) -MustBeNew
        Write-IdleTrigger $PSCmdlet $Trigger
        ConvertTo-ScheduledJob (Get-TaskObject "$JobFolder$Name")
        if ($RunNow) { Start-Task "$JobFolder$Name" }
    } $Name
}

function Find-ScheduledJob([Management.Automation.PSCmdlet] $Cmdlet) {
    $jobs = @(foreach ($name in Get-RecordName $env:COMPUTERNAME ScheduledTask $JobFolder.TrimStart('\')) {
            ConvertTo-ScheduledJob (Get-TaskObject "$JobFolder$name")
        })
    Select-Matching $Cmdlet $jobs @{ Name = 'Name' }
}

function Get-ScheduledJob {
    # .SYNOPSIS
    # Gets the scheduled jobs of the node.
    [CmdletBinding()]
    param([string[]] $Name)
    Invoke-Step $PSCmdlet { Find-ScheduledJob $PSCmdlet } $Name
}

function Unregister-ScheduledJob {
    # .SYNOPSIS
    # Removes scheduled jobs from the node.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [string[]] $Name, [switch] $Force)
    process {
        Invoke-Step $PSCmdlet {
            foreach ($job in Find-ScheduledJob $PSCmdlet) {
                if (Confirm-Change $PSCmdlet $job.Name) { Remove-Task "$JobFolder$($job.Name)" }
            }
        } $Name
    }
}
