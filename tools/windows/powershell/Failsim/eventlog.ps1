# Presents the Windows event logs of a node (docs/reference/events.md).

# These logs exist even while they are empty.
$BuiltInLogs = @('Application', 'System') + @('FailoverClustering/Operational', 'Hyper-V-High-Availability-Admin',
    'Hyper-V-VMMS-Admin', 'Hyper-V-VMMS-Operational', 'Hyper-V-Worker-Admin').ForEach({ "Microsoft-Windows-$_" })

# The class SecurityIdentifier works only on Windows.
$LocalSystem = [pscustomobject] @{ Value = 'S-1-5-18' } |
    Add-Member -MemberType ScriptMethod -Name ToString -Value { $this.Value } -Force -PassThru

function ConvertTo-EventRecord([hashtable] $Entry, [object] $Node) {
    $isOwn = -not $Entry['provider_guid']
    $record = [pscustomobject] @{
        PSTypeName           = 'Failsim.Event'
        TimeCreated          = [datetime] $Entry.time
        Id                   = [int] $Entry.event_id
        RecordId             = [long] $Entry.record_id
        Level                = [byte] $Entry.level.value
        LevelDisplayName     = $Entry.level.name
        ProviderName         = $Entry.provider
        ProviderId           = $isOwn ? $null : [guid] $Entry.provider_guid
        LogName              = $Entry.log
        ContainerLog         = $Entry.log
        MachineName          = $Entry.computer
        UserId               = $isOwn ? $null : $LocalSystem
        Version              = [byte] 0
        Task                 = [int] $Entry.task.value
        TaskDisplayName      = $Entry.task.name ? $Entry.task.name : $null
        Opcode               = [int16] 0
        OpcodeDisplayName    = 'Info'
        Keywords             = [long] $Entry.keywords
        KeywordsDisplayNames = @(if ($isOwn) { 'Classic' })
        Properties           = @(foreach ($value in $Entry.properties) { [pscustomobject] @{ Value = $value } })
        Message              = $Entry.message
    }
    $record.PSObject.Methods.Add($EventToXml)
    $EntryOfRecord.Add($record, $Entry)
    $record
}

function Get-EventRecord([object] $Node) {
    $entries = @(Invoke-Api (Get-ConnectionOf $Node) GET nodes, $Node.Name, event-log)
    $computer = $entries ? $entries[0].computer : $Node.Name
    # The entries of scripts are numbered in the gaps between the record IDs of the cluster's entries.
    $halfGap = 50
    $lastIds = @{}
    foreach ($entry in $entries + @(Get-OwnEvent $Node) | Sort-Object { [datetime] $_.time } -Stable) {
        $last = [long] $lastIds[$entry.log]
        if ($entry['record_id']) { $lastIds[$entry.log] = [math]::Max($entry.record_id + $halfGap, $last) }
        else { $entry.record_id = $lastIds[$entry.log] = $last + 1 }
        $entry.computer = $computer
        ConvertTo-EventRecord $entry $Node
    }
}

# Returns the records that match every key of the filter. An unknown key is the name of a value of the data.
function Select-EventByTable([object[]] $Records, [hashtable] $Filter) {
    foreach ($key in $Filter.PSBase.Keys) {
        $wanted = $Filter[$key]
        $test = switch -Regex ($key) {
            '^StartTime$' { { $_.TimeCreated -ge $wanted } }
            '^EndTime$' { { $_.TimeCreated -le $wanted } }
            '^(LogName|ProviderName|Id|Level)$' { { foreach ($one in $wanted) { if ($_.$key -like $one) { $true } } } }
            '^Keywords$' { { foreach ($one in $wanted) { if ($_.Keywords -band $one) { $true } } } }
            '^UserID$' { { "$($_.UserId)" -in ($wanted -replace '^(NT AUTHORITY\\)?SYSTEM$', $LocalSystem.Value) } }
            '^Data$' { { $_.Properties.Where({ $_.Value -in $wanted }).Count } }
            '^SuppressHashFilter$' { { -not (Select-EventByTable $_ $wanted) } }
            '^Path$' { throw (New-Lack parameter "Get-WinEvent -FilterHashtable $_" 'There are no log files.') }
            default { { (Get-RecordEntry $_).data.Where({ $_.name -eq $key -and $_.value -in $wanted }).Count } }
        }
        $Records = $Records.Where($test)
    }
    $Records
}

function Get-LogSummary([object] $Node, [string[]] $Patterns) {
    $records = @(Get-EventRecord $Node)
    $names = $BuiltInLogs + $records.ForEach({ $_.LogName }) +
        @(Invoke-UnlessOff { Get-Record $Node EventSource }).ForEach({ $_.fields.Log }) | Sort-Object -Unique
    foreach ($pattern in $Patterns) {
        if (-not ($names -like $pattern)) {
            throw (New-Refusal NoMatchingLogsFound ObjectNotFound "No event log of $Node matches '$pattern'.")
        }
        foreach ($name in $names -like $pattern) {
            [pscustomobject] @{
                LogName = $name; Log = $name; LogMode = 'Circular'; MaximumSizeInBytes = 20MB
                RecordCount = $records.Where({ $_.LogName -eq $name }).Count; IsEnabled = $true
            }
        }
    }
}

function Get-WinEvent {
    # .SYNOPSIS
    # Gets the entries that Windows would write to a node's event logs, or lists the logs. The message texts are
    # failsim's own.
    [CmdletBinding(DefaultParameterSetName = 'Names')]
    param([Parameter(ParameterSetName = 'Names', Position = 0)] [string[]] $LogName = '*',
        [Parameter(ParameterSetName = 'Names')] [string[]] $ProviderName = '*',
        [Parameter(ParameterSetName = 'Names')] [string] $FilterXPath,
        [Parameter(Mandatory, ParameterSetName = 'Xml')] [xml] $FilterXml,
        [Parameter(Mandatory, ParameterSetName = 'Table', Position = 0)] [hashtable[]] $FilterHashtable,
        [Parameter(Mandatory, ParameterSetName = 'List')] [string[]] $ListLog, [switch] $Force,
        [ValidateRange('Positive')] [int] $MaxEvents = [int]::MaxValue, [switch] $Oldest, [psobject] $ComputerName,
        [pscredential] $Credential)
    Invoke-OnComputer $PSCmdlet -EvenDown {
        param([object] $node)
        if ($ListLog) { return Get-LogSummary $node $ListLog }
        $records = @(Get-EventRecord $node)
        if (-not $Oldest) { [array]::Reverse($records) }
        $filters = $FilterHashtable ?? @{ LogName = $LogName; ProviderName = $ProviderName }
        $selected = [Collections.Generic.HashSet[object]]::new()
        foreach ($filter in $filters) { $selected.UnionWith(@(Select-EventByTable $records $filter)) }
        $records = $records.Where({ $selected.Contains($_) })
        if ($FilterXPath) { $records = @(Select-EventByXPath $node $records $FilterXPath) }
        if ($FilterXml) { $records = @(Select-EventByQueryList $node $records $FilterXml) }
        if (-not $records) {
            throw (New-Refusal NoMatchingEventsFound ObjectNotFound 'No events were found that match.')
        }
        $records | Select-Object -First $MaxEvents
    }
}

function Get-EventLog {
    # .SYNOPSIS
    # Gets the same entries as Get-WinEvent with the classic property names, or lists the logs. Critical entries appear
    # as errors.
    [CmdletBinding(DefaultParameterSetName = 'Log')]
    param([Parameter(Mandatory, ParameterSetName = 'Log', Position = 0)] [Alias('LN')] [string] $LogName,
        [Parameter(ParameterSetName = 'Log', Position = 1)] [long[]] $InstanceId,
        [Parameter(Mandatory, ParameterSetName = 'List')] [switch] $List, [Alias('Cn')] [psobject[]] $ComputerName,
        [int] $Newest = [int]::MaxValue, [datetime] $After = [datetime]::MinValue,
        [datetime] $Before = [datetime]::MaxValue, [string[]] $EntryType = '*', [string[]] $Source = '*',
        [string] $Message = '*')
    Invoke-OnComputer $PSCmdlet -EvenDown {
        param([object] $node)
        $logs = Get-LogSummary $node ($List ? '*' : $LogName)
        if ($List) { return $logs | Where-Object Log -NotMatch '/|^Microsoft-Windows-' }
        $records = @(Get-EventRecord $node).Where({
                $_.LogName -eq $LogName -and $_.TimeCreated -gt $After -and $_.TimeCreated -lt $Before -and
                    $_.Message -like $Message
            })
        $entries = @(foreach ($record in $records) {
                $type = $record.Level -le 2 ? 'Error' : $record.LevelDisplayName
                if (-not $EntryType.Where({ $type -like $_ })) { continue }
                if (-not $Source.Where({ $record.ProviderName -like $_ })) { continue }
                if ($InstanceId -and $record.Id -notin $InstanceId) { continue }
                [pscustomobject] @{
                    Index = $record.RecordId; TimeGenerated = $record.TimeCreated; TimeWritten = $record.TimeCreated
                    EntryType = $type; Source = $record.ProviderName; InstanceId = [long] $record.Id
                    EventID = $record.Id; MachineName = $record.MachineName; Message = $record.Message
                    Category = $record.TaskDisplayName ?? '(0)'; CategoryNumber = [int16] $record.Task
                    UserName = $record.UserId ? 'NT AUTHORITY\SYSTEM' : $null
                    ReplacementStrings = [string[]] $record.Properties.ForEach({ $_.Value })
                }
            })
        [array]::Reverse($entries)
        $entries | Select-Object -First $Newest
    }
}
