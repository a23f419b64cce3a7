# Reads the cluster's clock, and derives the uptime of VMs from its events.

# Returns the time of the nodes, which is ahead of this computer's after a virtual cluster has skipped. $Object is any
# object of the cluster. The times of events also include what `failsim time advance` has added.
function Get-NodeTime([object] $Object, [switch] $ForEvents) {
    $clock = (Read-Table (Get-Origin $Object).Connection clock {
            param([hashtable] $connection)
            $row = (Read-Computer $connection).clock
            @{ name = 'now'; ahead = [DateTimeOffset] $row.time - [DateTimeOffset]::Now; advanced = $row.advanced_ms }
        }).now
    ([DateTimeOffset]::Now + $clock.ahead).AddMilliseconds($ForEvents ? 0 : -$clock.advanced)
}

# VM -> when its uptime began. Only the events since the last call are read.
function Read-StartTime([hashtable] $Connection) {
    $known = ($Connection.Starts ??= @{ Number = 0L; Time = ''; Oldest = $null; Of = @{} })
    $page = @(Invoke-Api $Connection GET events -Query @{ since = [math]::Max(0L, $known.Number - 1) })
    if ($known.Number -and (-not $page -or $page[0].time -ne $known.Time)) {  # the cluster may be another by now
        $Connection.Starts = $null
        return Read-StartTime $Connection
    }
    while ($page -and $page[-1].number -gt $known.Number) {
        $known.Oldest ??= $page[0].time
        foreach ($row in $page) {
            $hasStarted = $row.kind -eq 'vm-state' -and $row.to.name -eq 'Running' -and
                $row.from.name -in 'TurningOn', 'Restoring'
            if ($hasStarted -or $row.kind -eq 'migrated') { $known.Of[$row.vm] = $row.time }
        }
        $known.Number, $known.Time = $page[-1].number, $page[-1].time
        $page = @(Invoke-Api $Connection GET events -Query @{ since = $known.Number })
    }
    $known
}

# Returns the uptime of a VM. If its start event has been discarded, that is the age of the oldest event.
function Get-TimeRunning([object] $Machine) {
    $row = Get-Row $Machine
    if ($row.power_state.name -notin 'Running', 'Paused') { return [timespan]::Zero }
    $read = (Read-Table $Origins.GetOrCreateValue($Machine).Connection starts {
            param([hashtable] $connection)
            $starts = Read-StartTime $connection
            @{ name = 'all'; starts = $starts; ahead = (Get-NodeTime $Machine -ForEvents) - [DateTimeOffset]::Now }
        }).all
    $time = [DateTimeOffset]::Now + $read.ahead - [DateTimeOffset] ($read.starts.Of[$row.name] ?? $read.starts.Oldest)
    $time.Ticks -gt 0 ? $time : [timespan]::Zero
}

# WMI writes a time with its offset from UTC in minutes.
function ConvertFrom-DmtfTime([string] $Text) {
    $time = [datetime]::ParseExact($Text.Remove(21), 'yyyyMMddHHmmss.ffffff', [cultureinfo]::InvariantCulture)
    [DateTimeOffset]::new($time, [timespan]::FromMinutes([double] $Text.Substring(21))).LocalDateTime
}

function ConvertTo-DmtfTime([datetime] $Time) {
    $Time.ToUniversalTime().ToString('yyyyMMddHHmmss.ffffff', [cultureinfo]::InvariantCulture) + '+000'
}

# Escapes a text for XML. Control characters, U+FFFE, U+FFFF and unpaired surrogates become question marks.
function ConvertTo-XmlText([string] $Text) {
    $unpaired = '[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]'
    [Security.SecurityElement]::Escape($Text) -replace "[\p{Cc}\uFFFE\uFFFF-[\t\r\n]]|$unpaired", '?'
}
