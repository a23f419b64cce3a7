# Presents the cluster events that have a Windows event ID as event logs. Every node returns all of them.

function ConvertTo-EventRecord([hashtable] $Row, [string] $Node) {
    $isHyperV = $Row.event_id -ge 21000
    $provider = $isHyperV ? 'Microsoft-Windows-Hyper-V-High-Availability' : 'Microsoft-Windows-FailoverClustering'
    [pscustomobject] @{
        PSTypeName       = 'Failsim.Event'
        TimeCreated      = $Row.time
        Id               = [int] $Row.event_id
        RecordId         = $Row.number
        Level            = $Row.level.value
        LevelDisplayName = $Row.level.name
        ProviderName     = $provider
        LogName          = $isHyperV ? "$provider-Admin" : $Row.level.name -eq 'Information' ? "$provider/Operational" : 'System'
        MachineName      = $Node
        Message          = $Row.text
    }
}

function Get-WinEvent {
    [CmdletBinding(DefaultParameterSetName = 'Names')]
    param([Parameter(ParameterSetName = 'Names', Position = 0)] [string[]] $LogName = '*',
        [Parameter(ParameterSetName = 'Names')] [string[]] $ProviderName = '*',
        [Parameter(Mandatory, ParameterSetName = 'Table', Position = 0)] [hashtable] $FilterHashtable,
        [ValidateRange('Positive')] [int] $MaxEvents = [int]::MaxValue, [switch] $Oldest, [psobject] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $records = @(foreach ($row in Get-ClusterEvent (Get-ConnectionOf $node)) {
                if ($row.event_id) { ConvertTo-EventRecord $row $node.Name }
            })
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
        ($records | Sort-Object RecordId -Descending:(-not $Oldest)) | Select-Object -First $MaxEvents
    }
}
