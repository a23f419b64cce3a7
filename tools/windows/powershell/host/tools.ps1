# The command-line tools findstr, ipconfig, net, ping, schtasks, systeminfo and timeout, as commands of cmd.ps1. An
# option that is not simulated is an error.

# Returns { Options, Operands }. The options in $Valued take the next word, and /C:TEXT has its value attached.
function Split-Option([string] $Tool, [string] $Text, [string[]] $Flags, [string[]] $Valued) {
    $words, $found = @(Split-Argument $Text), @{ Options = @{}; Operands = @() }
    for ($index = 0; $index -lt $words.Count; $index++) {
        if ($words[$index] -notmatch '(?s)^[-/](\w+[-+]?)(?::(.*))?\z') { $found.Operands += $words[$index]; continue }
        $name, $value = $Matches[1], $Matches[2]
        if ($name -notin $Flags + $Valued) {
            Add-MissingCall parameter "$Tool /$name"
            throw [FormatException] "The option /$name of $Tool is not simulated."
        }
        $found.Options[$name] = $value ?? ($name -in $Valued -and ++$index -lt $words.Count ? $words[$index] : $true)
    }
    $found
}

function New-Printed([string[]] $Lines, [int] $Exit) {
    @{ stdout = -join ($Lines -replace '\z', "`r`n"); stderr = ''; exit = $Exit }
}

$Builtins.findstr = {
    param([string] $arguments, [string] $stdin)
    $given = Split-Option findstr $arguments 'c', 'i', 'l', 'r', 'v'
    $options, $files = $given.Options, @($given.Operands | Select-Object -Skip ([int] -not $given.Options['c']))
    if (-not $options['c'] -and -not $given.Operands) { throw [FormatException] 'findstr needs a text to search for.' }
    $isLiteral = $options['l'] -or ($options['c'] -and -not $options['r'])
    $pattern = @($options['c'] ?? -split $given.Operands[0]).ForEach({
            $isLiteral ? [regex]::Escape($_) : $_ -replace '[()+?{}|]', '\$0'
        }) -join '|'
    $text = $files ? -join $files.ForEach({ [IO.File]::ReadAllText((Resolve-DiskPath $_)) }) : $stdin
    $lines = @($text -replace '\r?\n\z' -split '\r?\n').Where({
            ($options['i'] ? $_ -match $pattern : $_ -cmatch $pattern) -xor $options['v']
        })
    New-Printed $lines ([int] -not $lines.Count)
}

$Builtins.ipconfig = {
    param([string] $arguments)
    $options = (Split-Option ipconfig $arguments 'all', 'flushdns', 'registerdns').Options
    if ($options['flushdns'] -or $options['registerdns']) {
        return New-Printed '', 'Windows IP Configuration', '', 'Nothing is cached, so nothing has changed.'
    }
    $names = @{}
    foreach ($adapter in Get-NetAdapter) { $names[$adapter.InterfaceIndex] = $adapter.Name }
    New-Printed @('', 'Windows IP Configuration'
        foreach ($one in Get-CimInstance Win32_NetworkAdapterConfiguration) {
            '', "Ethernet adapter $($names[$one.InterfaceIndex]):", ''
            "   Connection-specific DNS Suffix  . : $($one.DNSDomain)"
            if ($options['all']) {
                "   Description . . . . . . . . . . . : $($one.Description)"
                "   Physical Address. . . . . . . . . : $($one.MACAddress.Replace(':', '-'))"
            }
            for ($index = 0; $index -lt $one.IPAddress.Count; $index++) {
                "   IPv4 Address. . . . . . . . . . . : $($one.IPAddress[$index])"
                "   Subnet Mask . . . . . . . . . . . : $($one.IPSubnet[$index])"
            }
            "   Default Gateway . . . . . . . . . : $($one.DefaultIPGateway)"
            if ($options['all'] -and $one.DNSServerSearchOrder) {
                "   DNS Servers . . . . . . . . . . . : $($one.DNSServerSearchOrder)"
            }
        })
}

# No packet is sent, so the tool takes only virtual time. Some scripts use it to sleep.
$Builtins.ping = {
    param([string] $arguments)
    $given = Split-Option ping $arguments '4' 'n', 'w'
    $count = ($given.Options['n'] ?? 4) -as [int]
    if ($given.Operands.Count -ne 1 -or $count -notin 1..1000) {
        throw [FormatException] 'ping needs one target, and a count from 1 to 1000.'
    }
    $found = Find-Host $given.Operands[0]
    if (-not $found) {
        $message = "Ping request could not find host $($given.Operands[0]). Please check the name and try again."
        return New-Printed $message 1
    }
    $timeoutMs = $found.Answers ? 0 : ($given.Options['w'] ?? 4000) -as [uint32]
    if ($env:FAILSIM_CLOCK) { Start-Sleep ($count - 1 + $count * $timeoutMs / 1000) }
    $reply, $received = $found.Answers ?
        ("Reply from $($found.Address): bytes=32 time<1ms TTL=128", $count) : ('Request timed out.', 0)
    $lines = @(
        '', "Pinging $($found.Name).$($Constants.Domain) [$($found.Address)] with 32 bytes of data:"
        @($reply) * $count
        '', "Ping statistics for $($found.Address):"
        "    Packets: Sent = $count, Received = $received, Lost = $($count - $received) ($($received ? 0 : 100)% loss),"
    )
    New-Printed $lines ([int] -not $received)
}

$Builtins.schtasks = {
    param([string] $arguments)
    $flags = 'create', 'delete', 'query', 'run', 'f', 'it', 'np'
    $valued = 'tn', 'tr', 'sc', 'mo', 'st', 'sd', 'd', 'ru', 'rp', 'rl', 'delay'
    $options = (Split-Option schtasks $arguments $flags $valued).Options
    $name, $lines = "$($options['tn'])", @()
    try {
        if ($options['query']) {
            $tasks = @($name ? (Get-TaskObject $name) : (Get-ScheduledTask))
            return New-Printed @('TaskName Status'; $tasks.ForEach({ "$($_.TaskName) $($_.State)" }))
        }
        if ($options['run']) { Start-ScheduledTask $name -ErrorAction Stop }
        elseif ($options['delete']) { Unregister-ScheduledTask $name -Confirm:$false -ErrorAction Stop }
        elseif ($options['create'] -and "$($options['tr'])" -match '(?s)^\s*("[^"]*"|\S+)\s*(.*)') {
            $action = New-ScheduledTaskAction $Matches[1] $Matches[2]
            $trigger = $options['sc'] -eq 'onstart' ? (New-ScheduledTaskTrigger -AtStartup) : $null
            if ($trigger) { $trigger.Delay = "$($options['delay'])" -replace '^(\d+):(\d+)$', 'PT$1M$2S' }
            $replaces = [bool] $options['f']
            $null = Register-ScheduledTask $name $action -Trigger $trigger -Force:$replaces -ErrorAction Stop
            if (-not $trigger) {
                Add-Asked parameter 'schtasks /sc' -Missing
                $lines += 'WARNING: The schedule is not simulated. The task runs only when it is started.'
            }
        }
        else { throw [FormatException] 'schtasks needs /create with /tr, /delete, /query or /run.' }
    }
    catch { return @{ stdout = ''; stderr = "ERROR: $($_.Exception.Message)`r`n"; exit = 1 } }
    New-Printed ($lines + "SUCCESS: The request for the scheduled task `"$name`" was performed.")
}

$Builtins.timeout = {
    param([string] $arguments)
    $given = Split-Option timeout $arguments 'nobreak' 't'
    $seconds = "$($given.Options['t'])$($given.Operands)"
    if ($seconds -notmatch '^\d{1,5}\z') { throw [FormatException] 'timeout needs a number of seconds.' }
    Start-Sleep $seconds
}

$Builtins.systeminfo = {
    param([string] $arguments)
    $format, $info = (Split-Option systeminfo $arguments @() 'fo').Options['fo'], (Get-ComputerInfo)
    $facts = [ordered] @{
        'Host Name' = $info.CsName; 'OS Name' = $info.OsName
        'OS Version' = "$($info.OsVersion) N/A Build $($info.OsBuildNumber)"
        'System Boot Time' = $info.OsLastBootUpTime; 'System Manufacturer' = $info.CsManufacturer
        'System Model' = $info.CsModel
        'Processor(s)' = "$($info.CsNumberOfProcessors) Processor(s) Installed."; 'Windows Directory' = $env:SystemRoot
        'Total Physical Memory' = '{0:N0} MB' -f ($info.CsTotalPhysicalMemory / 1MB)
        'Available Physical Memory' = '{0:N0} MB' -f ($info.OsFreePhysicalMemory / 1KB)
        Domain = $info.CsDomain; 'Hyper-V Requirements' = 'A hypervisor has been detected.'
    }
    if ($format -eq 'csv') { return New-Printed ([pscustomobject] $facts | ConvertTo-Csv) }
    if ($format -notin $null, 'list') { throw [FormatException] 'systeminfo has the formats LIST and CSV.' }
    New-Printed $facts.GetEnumerator().ForEach({ '{0,-27}{1}' -f "$($_.Key):", $_.Value })
}

$Builtins.net = {
    param([string] $arguments)
    $verb, $name = (Split-Option net $arguments 'y').Operands
    if ($verb -notin 'start', 'stop' -or $name -isnot [string] -or $name -match '[*?]') {
        Add-MissingCall parameter "net $verb"
        throw [FormatException] 'net can only start or stop one service.'
    }
    try {
        $service = Failsim\Get-Service $name -ErrorAction Stop
        if (($service.Status -eq 'Running') -eq ($verb -eq 'start')) {
            throw "The $($service.DisplayName) service is already $("$($service.Status)".ToLowerInvariant())."
        }
        $service | & "Failsim\$verb-Service" -ErrorAction Stop
    }
    catch { return @{ stdout = ''; stderr = "$($_.Exception.Message)`r`n"; exit = 2 } }
    New-Printed "The $($service.DisplayName) service was $($verb -eq 'start' ? 'started' : 'stopped') successfully."
}
