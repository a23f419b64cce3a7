# Presents the Windows event logs of a node (docs/reference/events.md).

function Get-EventRecord([object] $Node) {
    $number = 0L
    $nodeEntries = @(Invoke-Api (Get-ConnectionOf $Node) GET nodes, $Node.Name, event-log)
    $records = foreach ($entry in $nodeEntries + @(Get-OwnEvent $Node)) {
        # A local entry has no cluster event, and keeps the number of the entry before it.
        if ($entry['event']) { $number = $entry.event.number }
        [pscustomobject] @{
            PSTypeName       = 'Failsim.Event'
            TimeCreated      = [datetime] $entry.time
            Id               = [int] $entry.event_id
            RecordId         = $number
            Level            = $entry.level.value
            LevelDisplayName = $entry.level.name
            ProviderName     = $entry.provider
            LogName          = $entry.log
            MachineName      = $Node.Name
            Properties       = @(foreach ($value in $entry.properties) { [pscustomobject] @{ Value = $value } })
            Message          = $entry['message'] ??
                ($entry.event ? (Format-ClusterEvent $entry.event) : "node/$($Node.Name) $($entry.meaning)")
        }
    }
    foreach ($record in $records) { $record.PSObject.Methods.Add($EventToXml) }
    $records | Sort-Object TimeCreated -Stable
}

function Get-LogSummary([object] $Node, [string[]] $Patterns) {
    $records = @(Get-EventRecord $Node)
    $names = @('Application', 'System') + $records.ForEach({ $_.LogName }) +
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
        [Parameter(Mandatory, ParameterSetName = 'Table', Position = 0)] [hashtable] $FilterHashtable,
        [Parameter(Mandatory, ParameterSetName = 'List')] [string[]] $ListLog, [switch] $Force,
        [ValidateRange('Positive')] [int] $MaxEvents = [int]::MaxValue, [switch] $Oldest, [psobject] $ComputerName,
        [pscredential] $Credential)
    Invoke-OnComputer $PSCmdlet -EvenDown {
        param([object] $node)
        if ($ListLog) { return Get-LogSummary $node $ListLog }
        $records = @(Get-EventRecord $node)
        if (-not $Oldest) { [array]::Reverse($records) }
        $filters = $FilterHashtable ?? @{ LogName = $LogName; ProviderName = $ProviderName }
        foreach ($entry in $filters.GetEnumerator()) {
            $test = switch -Regex ($entry.Key) {
                '^StartTime$' { { $_.TimeCreated -ge $entry.Value } }
                '^EndTime$' { { $_.TimeCreated -le $entry.Value } }
                '^(LogName|ProviderName|Id|Level)$' {
                    { foreach ($one in $entry.Value) { if ($_.($entry.Key) -like $one) { $true } } }
                }
                default {
                    throw (New-Lack parameter "Get-WinEvent -FilterHashtable $_" "The filter '$_' is not simulated.")
                }
            }
            $records = $records.Where($test)
        }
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
        if ($List) { return $logs | Where-Object Log -NotLike '*/*' }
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
                    ReplacementStrings = [string[]] $record.Properties.ForEach({ $_.Value })
                }
            })
        [array]::Reverse($entries)
        $entries | Select-Object -First $Newest
    }
}
