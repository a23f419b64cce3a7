# Requests to the HTTP interface (docs/reference/http.md).

$PatienceMs = 30000
$FreshMs = 500
$ScanLength, $ScanPauseMs = 10, 1000  # A scan reads that many different rows of a table within about that time.
$Unserved = 'ERROR_CLUSTER_NO_QUORUM', 'ERROR_CONNECTION_REFUSED'
$Verbatim = [UriCreationOptions] @{ DangerousDisablePathAndQueryCanonicalization = $true }

function ConvertFrom-Answer([string] $Text) { ConvertFrom-Json $Text -AsHashtable -DateKind String }

# $Path is the parts of a path below /v1; they and the values of $Query may be any text.
function Format-Target([string[]] $Path, [hashtable] $Query = @{}) {
    $parts = foreach ($part in $Path) { [uri]::EscapeDataString($part) }
    $pairs = foreach ($key in $Query.Keys) { "$key=" + [uri]::EscapeDataString("$($Query[$key])") }
    "/v1/$($parts -join '/')?$($pairs -join '&')".TrimEnd('?')
}

# One attempt at one node: { Text } or { Error }, the latter as the interface would tell it.
function Send-Request([hashtable] $Connection, [string] $Method, [string] $Url, [hashtable] $Body, [string] $Id) {
    $request = [Net.Http.HttpRequestMessage]::new($Method, [uri]::new($Url, [ref] $Verbatim))
    $request.Headers.Add('Authorization', "Bearer $($Connection.Token)")
    if ($Method -ne 'GET') { $request.Headers.Add('Request-Id', $Id) }
    if ($IsSwept) { $request.Headers.Add('User-Agent', 'failsim/powershell') }
    if ($IsSwept -and ($origin = Get-RequestOrigin)) { $request.Headers.Add('Request-Origin', $origin) }
    if ($Body.Count) { $request.Content = [Net.Http.StringContent]::new((ConvertTo-Json $Body -Compress -Depth 4)) }
    $sending = $Connection.Http.SendAsync($request)
    $null = [Threading.Tasks.Task]::WaitAny($sending)
    if ($sending.IsCompletedSuccessfully -and $sending.Result.StatusCode -ne 'RequestTimeout') {
        $text = $sending.Result.Content.ReadAsStringAsync().Result
        if ($text.StartsWith('{"error":{')) { return @{ Error = (ConvertFrom-Answer $text).error } }
        if ($sending.Result.IsSuccessStatusCode -and $text -match '^[[{]') { return @{ Text = $text } }
        throw (New-Refusal NoInterface ProtocolError "The server at $Url is not a cluster node.")
    }
    $failure = $sending.IsFaulted ? $sending.Exception.InnerException : $null
    if ($failure -is [Net.Http.HttpRequestException]) {
        $cause = "$($request.RequestUri.Authority): $($failure.GetBaseException().Message)"
        if ($failure.InnerException -is [Security.Authentication.AuthenticationException]) {
            throw (New-Refusal UntrustedCertificate SecurityError "FAILSIM_CERTIFICATE is not valid for $cause")
        }
        if ($failure.HttpRequestError -in 'ConnectionError', 'NameResolutionError') {
            return @{ Error = @{ name = 'ERROR_CONNECTION_REFUSED'; message = $cause } }
        }
    }
    $message = 'The request timed out; it may or may not have been performed.'
    @{ Error = @{ name = 'ERROR_TIMEOUT'; code = 1460; message = $message } }
}

# Asks once, and returns the text of the answer. The gateway goes from node to node, and gives the request its id.
function Invoke-Gateway([string] $Method, [string] $Target, [hashtable] $Body, [switch] $MayBeMissing) {
    $ask = @{ method = $Method; target = $Target; body = $Body.Count ? (ConvertTo-Json $Body -Compress -Depth 4) : '' }
    if ($IsSwept) { $ask.origin = Get-RequestOrigin }
    $answer = Request-Reply @{ ask = $ask }
    if (-not $answer) { throw (New-ServiceRefusal 'The gateway closed the connection.') }
    if ($answer.status -lt 400) { return $answer.body }
    $problem = (ConvertFrom-Answer $answer.body).error
    if ($MayBeMissing -and $problem.name -like '*_NOT_FOUND') { return }
    throw ($problem.name -in $Unserved ? (New-ServiceRefusal $problem.message) : (ConvertTo-Refusal $problem))
}

# Asks node after node, and through an election, under one id: nothing is done twice. Returns the text of the answer.
function Invoke-Node([hashtable] $Connection, [string] $Method, [string] $Target, [hashtable] $Body,
    [switch] $MayBeMissing) {
    $id = "$([guid]::NewGuid()):1"
    $deadline = [Environment]::TickCount64 + $PatienceMs
    do {
        if ($Connection.Directory) { Update-Endpoint $Connection }
        $passing = $null
        $cause = 'No node is running.'
        for ($turn = 0; $turn -lt $Connection.Endpoints.Count; $turn++) {
            $index = ($Connection.First + $turn) % $Connection.Endpoints.Count
            $endpoint = $Connection.Endpoints[$index]
            if ($endpoint.Process -and -not (Test-Process $endpoint.Process)) { continue }
            $answer = Send-Request $Connection $Method "$($endpoint.Url)$Target" $Body $id
            $problem = $answer['Error']
            if (-not $problem) {
                $Connection.First = $index
                return $answer.Text
            }
            if ($problem.name -in 'ERROR_NOT_READY', 'ERROR_TIMEOUT') { $passing = $problem }
            elseif ($problem.name -in $Unserved) { $cause = $problem.message }
            elseif ($MayBeMissing -and $problem.name -like '*_NOT_FOUND') { return }
            else { throw (ConvertTo-Refusal $problem) }
        }
        if (-not $passing) { throw (New-ServiceRefusal $cause) }
        Start-Sleep -Milliseconds 100
    } while ([Environment]::TickCount64 -lt $deadline)
    throw (ConvertTo-Refusal $passing)
}

# With -MayBeMissing, it returns nothing for an object that does not exist. -Reuse is for long lists, which cost far
# more to parse than to fetch: if the answer has not changed, the caller gets the same rows again.
function Invoke-Api([hashtable] $Connection, [string] $Method, [string[]] $Path, [hashtable] $Body = @{},
    [hashtable] $Query = @{}, [switch] $MayBeMissing, [switch] $Reuse) {
    $target = Format-Target $Path $Query
    if ($Method -ne 'GET') { $Connection.Cache.Clear(); $Connection.FormedUntil = 0L }
    $text = $Connection.Http ? (Invoke-Node $Connection $Method $target $Body -MayBeMissing:$MayBeMissing) :
        (Invoke-Gateway $Method $target $Body -MayBeMissing:$MayBeMissing)
    if ($null -eq $text) { return }
    if (-not $Reuse) { return (ConvertFrom-Answer $text) ?? @() }
    $text = $text -creplace ',"guest":\{[^{}]*\}'  # A guest's counter changes all the time, and no cmdlet shows it.
    if (-not $text.Equals($Connection.Parsed[$target]?.Text)) {
        $Connection.Parsed[$target] = @{ Text = $text; Rows = @(ConvertFrom-Answer $text) }
    }
    $Connection.Parsed[$target].Rows
}

# Begins a task and waits for its end, or at most $Seconds: then it goes on by itself.
function Invoke-Task([hashtable] $Connection, [string] $Method, [string[]] $Path, [hashtable] $Body = @{},
    [Nullable[int]] $Seconds) {
    $number = (Invoke-Api $Connection $Method $Path $Body).task
    $deadline = [Environment]::TickCount64 + 1000L * ($Seconds ?? [int]::MaxValue)
    $wait, $longestWait = 500L, (-not $IsSwept ? 1000L : $Connection.Http ? 5000L : 30000L)
    while ($number -and ($left = $deadline - [Environment]::TickCount64) -gt 0) {
        $wait = [math]::Min($left, [math]::Min(2 * $wait, $longestWait))
        $task = Invoke-Api $Connection GET tasks, $number -Query @{ wait_ms = $wait }
        # The wait counts in full, even if a virtual cluster has skipped it.
        $deadline = [math]::Min($deadline, [Environment]::TickCount64 + $left - $wait)
        if (-not $task.is_complete) { continue }
        if ($task.result.name -eq 'Success') { return }
        if ($task.result.name -like 'Cancel*' -and $Path[-1] -eq 'cancel-migration') { return }
        if ($task.error) {
            $refusal = ConvertTo-Refusal $task.error
            $refusal.Data['MigrationHResult'] = $task['migration_hresult']
            throw $refusal
        }
        throw (New-Refusal TaskEnded OperationStopped "The task for $($task.object) ended as $($task.result.name).")
    }
}

# For what follows an order and has no task.
function Wait-Outcome([string] $Lack, [scriptblock] $IsReached, [Nullable[timespan]] $Timeout) {
    $deadline = [Environment]::TickCount64 + (${Timeout}?.TotalMilliseconds ?? $PatienceMs)
    for ($pause = 100; -not (& $IsReached); $pause = [math]::Min($pause + 50, $IsSwept ? 2000 : 100)) {
        if ([Environment]::TickCount64 -gt $deadline) {
            throw (New-Refusal ERROR_TIMEOUT OperationTimeout "The request was accepted, but $Lack yet.")
        }
        Start-Sleep -Milliseconds $pause
    }
}

# The rows that $Read gives, by name. They are kept for a moment: a table costs one request, not one a cell.
function Read-Table([hashtable] $Connection, [string] $Key, [scriptblock] $Read) {
    $kept = $Connection.Cache[$Key]
    if ($kept -and [Environment]::TickCount64 -lt $kept.Until) { return $kept.Rows }
    $rows = [ordered] @{}
    foreach ($row in & $Read $Connection $Key) { $rows[$row.name] = $row }
    $Connection.Cache[$Key] = @{ Rows = $rows; Until = [Environment]::TickCount64 + $FreshMs; Used = @{} }
    $rows
}

# For a row whose table is not fresh. Returns true if a script seems to go through all rows, so that one request for the
# table is cheaper than one for each row. Whoever takes a row from the fresh table also notes its name in Used.
function Test-Scan([hashtable] $Connection, [string] $Key, [string] $Name) {
    $cache, $now = $Connection.Cache, [Environment]::TickCount64
    $kept = $cache[$Key]
    if (-not $kept -or $now -gt $kept.Until + $ScanPauseMs) { $kept = $cache["scan $Key"] }
    if (-not $kept -or $now -gt $kept.Until + $ScanPauseMs) {
        $kept = $cache["scan $Key"] = @{ Until = $now; Used = @{} }
    }
    $kept.Used[$Name] = $true
    $kept.Used.get_Count() -ge $ScanLength
}
