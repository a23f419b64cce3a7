# A gateway for the tests: it starts host.ps1, sends it jobs, and hands what it asks to a node of "lab".
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

function Start-Gateway([string] $Disk) {
    $listener = [Net.Sockets.TcpListener]::new([ipaddress]::Loopback, 0)
    $listener.Start()
    $start = [Diagnostics.ProcessStartInfo]::new('bash', [string[]] (
            '-c', 'exec pwsh -NoLogo -NoProfile -NonInteractive -File "$1" 3<>"/dev/tcp/127.0.0.1/$2" </dev/null',
            'bash',
            "$PSScriptRoot/../../tools/windows/powershell/host/host.ps1", $listener.LocalEndpoint.Port))
    $start.WorkingDirectory = $Disk
    foreach ($name in @($start.Environment.Keys) -eq 'COMPUTERNAME') { $null = $start.Environment.Remove($name) }
    $variables = @{
        HOME = $Disk; XDG_STATE_HOME = $Disk; FAILSIM_CHANNEL = 3; COMPUTERNAME = 'node-1'; USERNAME = 'operator'
    }
    foreach ($name in $variables.Keys) { $start.Environment[$name] = $variables[$name] }
    $process = [Diagnostics.Process]::Start($start)
    $client = $listener.AcceptTcpClient()
    $listener.Stop()
    $client.NoDelay, $client.ReceiveTimeout = $true, 120000
    $gateway = @{
        Process = $process; Client = $client; MayWrite = $true
        Reader  = [IO.StreamReader]::new($client.GetStream()); Writer = [IO.StreamWriter]::new($client.GetStream())
    }
    $gateway.Writer.AutoFlush = $true
    if (-not (Receive-Outcome $gateway).ready) { throw 'The host did not say that it is ready.' }
    $gateway
}

function Stop-Gateway([hashtable] $Gateway) {
    $Gateway.Client.Close()
    if (-not $Gateway.Process.WaitForExit(60000)) {
        $Gateway.Process.Kill($true)
        throw 'The host did not end with its channel.'
    }
}

function Get-Answer([hashtable] $Gateway, [hashtable] $Ask) {
    if ($Ask.method -ne 'GET' -and -not $Gateway.MayWrite) {
        return @{
            status = 403; body = '{"error":{"code":5,"name":"ERROR_ACCESS_DENIED","message":"It may only read."}}'
        }
    }
    if ($Ask.target -eq '/v1/shutdown') { $Ask.target = '/v1/commands' }  # The real gateway runs the command itself.
    $lab = "$env:XDG_STATE_HOME/failsim/lab"
    $node = (Get-Content "$lab/endpoints.json" | ConvertFrom-Json).nodes[0]
    $response = Invoke-WebRequest "http://$($node.address):$($node.api_port)$($Ask.target)" -Method $Ask.method `
        -Body ($Ask.body ? $Ask.body : $null) -ContentType application/json -NoProxy -SkipHttpErrorCheck `
        -Headers @{ Authorization = "Bearer $(Get-Content "$lab/token")" } -ProgressAction SilentlyContinue
    @{ status = $response.StatusCode; body = $response.Content }
}

# The last message, with all of stdout and stderr, and the length of the longest line.
function Receive-Outcome([hashtable] $Gateway, [string] $Stdin) {
    $all = @{ stdout = ''; stderr = ''; longest = 0 }
    while ($line = $Gateway.Reader.ReadLine()) {
        $all.longest = [math]::Max($all.longest, [Text.Encoding]::UTF8.GetByteCount($line))
        $message = ConvertFrom-Json $line -AsHashtable -DateKind String
        if ($message.ContainsKey('ask')) {
            $Gateway.Writer.WriteLine((Get-Answer $Gateway $message.ask | ConvertTo-Json -Compress))
        }
        elseif ($message.ContainsKey('may_warm_up')) { $Gateway.Writer.WriteLine('{"has_time":false}') }
        elseif ($message.ContainsKey('read')) {
            $encoded = [Convert]::ToBase64String([Text.Encoding]::UTF8.GetBytes($Stdin))
            $Gateway.Writer.WriteLine((@{ stdin = $encoded; is_end = $true } | ConvertTo-Json -Compress))
        }
        elseif ($message.ContainsKey('exit') -or $message.ContainsKey('ready')) { return $all + $message }
        else { foreach ($stream in $message.Keys) { $all[$stream] += $message[$stream] } }
    }
    throw 'The host has ended.'
}

function Send-Job([hashtable] $Gateway, [hashtable] $Job) {
    $Gateway.Writer.WriteLine((ConvertTo-Json $Job -Compress))
    Receive-Outcome $Gateway $Job['stdin']
}
