# The socket to the gateway, which FAILSIM_CHANNEL names by its descriptor: one JSON object a line.
# Threads and child processes share it. Whoever holds its mutex may write, and reads the answer.

$ChannelWaitMs = $env:FAILSIM_SWEEP ? -1 : 100  # In a sweep, a timeout would let virtual time pass.

function Get-Channel {
    $channel = [AppDomain]::CurrentDomain.GetData('Failsim.Channel')
    if ($channel) { return $channel }
    $descriptor = [int] $env:FAILSIM_CHANNEL
    $socket = [IO.FileInfo]::new("/proc/self/fd/$descriptor").LinkTarget
    if ($socket -notlike 'socket:*') { throw "FAILSIM_CHANNEL is $descriptor, which is not a socket." }
    $handle = [Microsoft.Win32.SafeHandles.SafeFileHandle]::new($descriptor, $false)
    $stream = [IO.FileStream]::new($handle, 'ReadWrite', 0)
    $mutex = [object].Assembly.GetType('System.Threading.Mutex')  # host/mutex.ps1 takes this name.
    $channel = @{
        Descriptor = $descriptor
        Stream     = $stream
        Reader     = [IO.StreamReader]::new($stream, [Text.UTF8Encoding]::new($false), $false, 64KB)
        Mutex      = $mutex::new($false, "failsim-channel-$($socket -replace '\D')")
    }
    [AppDomain]::CurrentDomain.SetData('Failsim.Channel', $channel)
    $channel
}

# Runs $Turn with the channel to itself.
function Use-Channel([scriptblock] $Turn) {
    $channel = Get-Channel
    $isHeld = $false
    try { while (-not $isHeld) { $isHeld = $channel.Mutex.WaitOne($ChannelWaitMs) } }
    catch [Threading.AbandonedMutexException] {
        # Nobody knows whose the next answer is. The gateway sees the end, and starts another process.
        [Net.Sockets.Socket]::new([Net.Sockets.SafeSocketHandle]::new($channel.Descriptor, $false)).Shutdown('Both')
        $channel.Mutex.ReleaseMutex()
        throw
    }
    # What stands in `finally` is not cut short by Stop-Job, which would leave an answer unread.
    finally { if ($isHeld) { try { $result = & $Turn $channel } finally { $channel.Mutex.ReleaseMutex() } } }
    $result
}

function Write-Message([hashtable] $Channel, [hashtable] $Message) {
    $bytes = [Text.Encoding]::UTF8.GetBytes((ConvertTo-Json $Message -Compress -Depth 3) + "`n")
    if ($bytes.Length -gt 1MB) { throw 'The gateway does not accept messages larger than 1 MiB.' }
    $Channel.Stream.Write($bytes, 0, $bytes.Length)
}

# Nothing when the gateway has hung up.
function Read-Message([hashtable] $Channel) {
    $line = $Channel.Reader.ReadLine()
    if ($line) { ConvertFrom-Json $line -AsHashtable -DateKind String }
}

# Sends a message, and returns the reply. A sweep that has ended the run stops the script instead.
function Request-Reply([hashtable] $Question) {
    $reply = Use-Channel { param([hashtable] $channel) Write-Message $channel $Question; Read-Message $channel }
    if ($reply -and $reply['stop']) {
        # The sweep has sent the interruption first, and the host must see it before any error.
        [AppDomain]::CurrentDomain.GetData('Failsim.Interruption')?.Wait()
        throw [Management.Automation.PipelineStoppedException]::new()
    }
    $reply
}
