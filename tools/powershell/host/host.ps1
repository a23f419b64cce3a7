# A PowerShell process that is kept warm: it runs the jobs of remote clients that the gateway sends over the
# channel, one after the other (docs/how-to/powershell.md, "Behind the gateway").
param([switch] $WarmUp)  # nobody waits for it yet
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

# Some classes of .NET are replaced, before any script names them. Only this table comes before the assemblies.
$typeNames = [psobject].Assembly.GetType('System.Management.Automation.TypeAccelerators').GetField(
    'builtinTypeAccelerators', 'NonPublic, Static').GetValue($null)
foreach ($part in 'disk', 'identity') { & "$PSScriptRoot/$part.ps1" $typeNames }

[AppDomain]::CurrentDomain.SetData('Failsim.Asked',
    [Collections.Concurrent.ConcurrentDictionary[string, bool]]::new([StringComparer]::OrdinalIgnoreCase))
foreach ($part in '../lib/asked', '../lib/channel', 'console', 'output', 'sessions', 'jobs') { . "$PSScriptRoot/$part.ps1" }

$MostAsked, $LongestName = 500, 200

function Get-Asked {
    foreach ($entry in $Asked.ToArray() | Select-Object -First $MostAsked) {
        $kind, $name = $entry.Key.Split(' ', 2)
    @{ kind = $kind; name = $name.Substring(0, [math]::Min($name.Length, $LongestName)); is_there = $entry.Value }
    }
}

# What these answer does not matter: they make .NET compile the code that the first client would wait for.
$session = Open-Session
$practice = @(
    @{ script = 'Get-ClusterNode; Get-Cluster | Format-List; Write-Host warm' }
    @{ script = 'Get-VM; Get-ClusterGroup | Select-Object -First 4 | Where-Object State | Select-Object Name | ConvertTo-Json' }
    @{ script = 'Get-VM "?*?" -Id (New-Guid); Get-Nothing'; errors = 'clixml' }
    @{ script = 'Get-ClusterGroup | Select-Object -First 4 | Get-VM | ConvertTo-Json' }
    @{ cmd = 'echo warm > nul' })
foreach ($job in $WarmUp ? $practice : @()) {
    $null = Invoke-Job $session $job { }
    $session = Reset-Session $session
}

$news = @{ ready = $true }
while ($true) {
    # The channel is held between jobs, so that nothing that one has left running takes the next for its answer.
    $session, $job = Use-Channel {
        Write-Message $args[0] $news
        (Reset-Session $session), (Read-Message $args[0])
    }
    if (-not $job) { break }
    $Asked.Clear()
    $code = Invoke-Job $session $job {
        $piece = $args[0]
        $null = Use-Channel { Write-Message $args[0] $piece }
    }
    $news = @{ exit = $code; asked = @(Get-Asked) }
}
