# Presents the Windows event logs of a node (docs/reference/events.md).

function Get-EventRecord([object] $Node) {
    $number = 0L
    foreach ($entry in Invoke-Api (Get-ConnectionOf $Node) GET nodes, $Node.Name, event-log) {
        # A local entry has no cluster event, and keeps the number of the entry before it.
        if ($entry.event) { $number = $entry.event.number }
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
            Message          = $entry.event ? (Format-ClusterEvent $entry.event) : "node/$($Node.Name) $($entry.meaning)"
        }
    }
}

function Get-WinEvent {
    [CmdletBinding(DefaultParameterSetName = 'Names')]
    param([Parameter(ParameterSetName = 'Names', Position = 0)] [string[]] $LogName = '*',
        [Parameter(ParameterSetName = 'Names')] [string[]] $ProviderName = '*',
        [Parameter(Mandatory, ParameterSetName = 'Table', Position = 0)] [hashtable] $FilterHashtable,
        [ValidateRange('Positive')] [int] $MaxEvents = [int]::MaxValue, [switch] $Oldest, [psobject] $ComputerName, [pscredential] $Credential)
    Invoke-OnComputer $PSCmdlet -EvenDown {
        param([object] $node)
        $records = @(Get-EventRecord $node)
        if (-not $Oldest) { [array]::Reverse($records) }
        foreach ($entry in ($FilterHashtable ?? @{ LogName = $LogName; ProviderName = $ProviderName }).GetEnumerator()) {
            $test = switch -Regex ($entry.Key) {
                '^StartTime$' { { $_.TimeCreated -ge $entry.Value } }
                '^EndTime$' { { $_.TimeCreated -le $entry.Value } }
                '^(LogName|ProviderName|Id|Level)$' { { foreach ($one in $entry.Value) { if ($_.($entry.Key) -like $one) { $true } } } }
                default { throw (New-Lack parameter "Get-WinEvent -FilterHashtable $_" "The filter '$_' is not simulated.") }
            }
            $records = $records.Where($test)
        }
        if (-not $records) { throw (New-Refusal NoMatchingEventsFound ObjectNotFound 'No events were found that match.') }
        $records | Select-Object -First $MaxEvents
    }
}
