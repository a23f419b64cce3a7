# A PowerShell process that is kept warm: it runs the jobs of remote clients that the gateway sends over the
# channel, one after the other (tools/windows/gateway/README.md).
. "$PSScriptRoot/startup.ps1"

$InputArrived = [Threading.ManualResetEventSlim]::new()
[AppDomain]::CurrentDomain.SetData('Failsim.InputArrived', $InputArrived)

# Moves the input that the client has sent so far into the pipe.
function Receive-Input([hashtable] $Stdin) {
    if ($Stdin.HasEnded) { return }
    $piece = Use-Channel { param([hashtable] $channel) Write-Message $channel @{ read = $true }; Read-Message $channel }
    $bytes = [Convert]::FromBase64String($piece.stdin)
    $Stdin.Writer.Write($bytes, 0, $bytes.Length)
    if ($bytes.Length) { $InputArrived.Set() }
    if ($Stdin.HasEnded = $piece.is_end) { $Stdin.Writer.Dispose() }
}

# What these answer does not matter: they make .NET compile the code that the first client would wait for. None of
# them may list the VMs, which takes long in a large cluster.
$session = Open-Session
$practice = @(
    @{ script = 'Get-ClusterNode; Get-Cluster | Format-List; Write-Host warm' }
    @{ script = 'Get-VMHost; Get-ClusterNode | Where-Object State | Select-Object Name -First 4 | ConvertTo-Json' }
    @{ script = 'Get-VMSwitch (New-Guid); Get-Command Get-Nothing'; errors = 'clixml' }
    @{ script = 'Get-ClusterGroup "Cluster Group" | Get-ClusterResource; Get-VMHost | ConvertTo-Json' }
    @{ cmd = 'echo warm > nul' })
foreach ($job in $practice) {
    $reply = Use-Channel {
        param([hashtable] $channel)
        Write-Message $channel @{ may_warm_up = $true }
        Read-Message $channel
    }
    if (-not $reply.has_time) { break }
    $null = Invoke-Job $session $job ([IO.Stream]::Null) { }
    $session = Reset-Session $session
}

$news = @{ ready = $true }
while ($true) {
    # The channel is held between jobs, so that nothing that one has left running takes the next for its answer.
    $session, $job = Use-Channel {
        param([hashtable] $channel)
        Write-Message $channel $news
        ($news['ready'] ? $session : (Reset-Session $session)), (Read-Message $channel)
    }
    if (-not $job) { break }
    $Asked.Clear()
    $InputArrived.Reset()
    # Writing to this pipe never waits. The gateway limits the input.
    $pipe = [IO.Pipelines.Pipe]::new([IO.Pipelines.PipeOptions]::new($null, $null, $null, 0, 0, -1, $false))
    $clientInput = @{ Writer = $pipe.Writer.AsStream($false); HasEnded = $false }
    $code = Invoke-Job $session $job $pipe.Reader.AsStream($false) -Meanwhile { Receive-Input $clientInput } {
        param([hashtable] $piece)
        $null = Use-Channel { param([hashtable] $channel) Write-Message $channel $piece }
    }
    $clientInput.Writer.Dispose()
    $news = @{ exit = $code; asked = @(Get-Asked); is_spent = Test-ForeignAssembly }
    if ($news.is_spent) {
        $null = Use-Channel { param([hashtable] $channel) Write-Message $channel $news }
        break
    }
}
