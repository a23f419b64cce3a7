# The events of the cluster (docs/events.md), oldest first, each with its fields as one line of text.

function Get-ClusterEvent([hashtable] $Connection) {
    $since = 0
    while ($page = @(Invoke-Api $Connection GET events -Query @{ since = $since })) {
        foreach ($row in $page) {
            $details = foreach ($key in $row.Keys) {
                if ($key -in 'number', 'time', 'node', 'kind', 'object', 'level', 'event_id') { continue }
                "$key=$($row[$key] -is [hashtable] ? $row[$key].name : $row[$key])"
            }
            $row.text = "$($row.object) $($row.kind) $($details -join ', ')".TrimEnd() -replace '\p{Cc}', '?'
            $row.time = [datetime] $row.time
            $row
        }
        $since = $page[-1].number
    }
}
