# Records the features that scripts request, and whether they are simulated: "KIND NAME" -> bool. Only host/ keeps this
# list. The functions for missing calls also need channel.ps1 and mocks.ps1.

$Asked = [AppDomain]::CurrentDomain.GetData('Failsim.Asked')

function Add-Asked([string] $Kind, [string] $Name, [switch] $Missing) {
    if ($Missing) { Add-MissingCall $Kind $Name }
    elseif ($null -ne $Asked) { $null = $Asked.TryAdd("$Kind $Name", $true) }
}

# Records something that the script has used and that is not simulated.
function Add-MissingCall([string] $Kind, [string] $Name) {
    $isKnown = $null -ne $Asked -and $Asked["$Kind $Name"] -eq $false
    if ($null -ne $Asked) { $Asked["$Kind $Name"] = $false }
    if (-not $isKnown) { Send-Lack "$Kind $Name" }
}

# A key that is not Windows' own is rightly absent, and some parameters do not affect the cluster.
function Send-Lack([string] $Lack) {
    if ($Lack -match '^key (?!HKLM\\(SYSTEM|HARDWARE|Cluster|SOFTWARE\\Microsoft)\b)' -or
        $Lack -match '^parameter .* -(WarnAfter|UseLargeFRS|ManagementPointNetworkType)\z') { return }
    Send-SweepNote ($Lack -replace '\s', ' ' -replace '(?<=^.{120}).+')
}

# Returns the operation of the HTTP API that is nearest to a cmdlet, or nothing if the cmdlet changes nothing.
function Get-ChangingOperation([object] $Command) {
    $modules = 'FailoverClusters', 'Hyper-V', 'ClusterAwareUpdating', 'ServerManager', 'Failsim'
    if (${Command}?.ModuleName -notin $modules) { return }
    switch -Regex ($Command.Name) {
        '^(Get|Test|Measure|Compare|Find|Wait|Resolve|Write|Enter)-' { return }
        'Session(Option)?$|^Invoke-(Command|CauScan)$' { return }
        '^(Start|Resume|Stop|Save|Suspend|Restart)-VM$' { return 'vmMethod' }
        '^Suspend-ClusterNode$' { return 'pauseNode' }
        '^Resume-ClusterNode$' { return 'resumeNode' }
        '^(Start|Stop|Restart)-(ClusterNode|Computer)$' { return "$($Matches[1].ToLowerInvariant())Node" }
        '^(Start|Stop)-Cluster(Group|Resource)$' { return $Matches[1] -eq 'Start' ? 'onlineGroup' : 'offlineGroup' }
        '^Move-' { return 'moveGroup' }
        '^Remove-' { return $Command.Name -eq 'Remove-VM' ? 'deleteVm' : 'deleteObject' }
        '^(New|Add)-' { return 'createObject' }
        default { return 'setProperty' }
    }
}

# Records that a cmdlet has failed to make its change. A sweep cannot see that if no request was sent.
function Add-FailedChange([object] $Command, [Management.Automation.ErrorRecord] $Record, [string] $Origin,
    [Collections.IDictionary] $Parameters = @{}) {
    if (-not $env:FAILSIM_MISSING -or -not ($operation = Get-ChangingOperation $Command)) { return }
    $names, $object = @($Parameters['VMName'] ?? $Parameters['Name']), $Record.TargetObject
    if ($names.Count -eq 1 -and $names[0] -is [string]) { $object = $names[0] }
    elseif ($null -ne $object -and $object -isnot [string]) { $object = $object.PSObject.Properties['Name']?.Value }
    $refusals = @{ ObjectNotFound = 'ERROR_NOT_FOUND'; ResourceExists = 'ERROR_ALREADY_EXISTS' }
    Send-SweepNote (ConvertTo-Json -Compress -EscapeHandling EscapeNonAscii @{
            operation = $operation; caller = $Command.Name; object = "$object" -replace '(?s)(?<=^.{200}).+'
            refusal = $refusals["$($Record.Exception.Data['Category'])"] ?? 'ERROR_INVALID_STATE'
            message = "$Record" -replace '\s+', ' ' -replace '(?<=^.{300}).+'; origin = $Origin
            time_ns = 100 * (([datetime]::UtcNow - [datetime]::UnixEpoch).Ticks + 1)  # It follows the last answer.
        })
}

# A sweep learns of a note at once, because the script may hide the error, or be killed
# (tools/analysis/sweep/program/missing_commands.h).
function Send-SweepNote([string] $Call) {
    if (-not $env:FAILSIM_MISSING) { return }
    if ($env:FAILSIM_CHANNEL) {
        $request = @{ method = 'POST'; target = 'missing-command'; body = ConvertTo-Json @{ call = $Call } }
        $null = Use-Channel {
            param([hashtable] $channel)
            Write-Message $channel @{ ask = $request }
            Read-Message $channel
        }
        return
    }
    # .NET appends at the size that it has seen, so only one writer at a time may have the file open.
    $type = [object].Assembly.GetType('System.Threading.Mutex')  # host/mutex.ps1 takes this name.
    $mutex = $type::new($false, "Global\failsim$($env:FAILSIM_MISSING -replace '\W')")
    try {
        $null = $mutex.WaitOne()
        [IO.File]::AppendAllText($env:FAILSIM_MISSING, "$Call`n")
        $mutex.ReleaseMutex()
    }
    finally { $mutex.Dispose() }
}

# For CommandNotFoundAction: returns false if the lookup is only a probe, such as Get-Command, or if it is PowerShell's
# own attempt with the prefix "get-".
function Test-CommandCall {
    $methods = [Diagnostics.StackTrace]::new().GetFrames().ForEach({ $_.GetMethod() })
    $caller = $methods.Where({ $_.Name -eq 'LookupCommandInfo' }, 'SkipUntil').
        Where({ $_.Name -ne 'LookupCommandInfo' }, 'First')
    -not $caller -or "$($caller[0].DeclaringType) $($caller[0].Name)" -notmatch
        'GetCommandCommand|CommandInvocationIntrinsics|HelpProvider|TryNormalSearch'
}

# For CommandNotFoundAction. A mock may be named without the folder, the module or the extension of the call.
function Resolve-MissingCommand([Management.Automation.CommandLookupEventArgs] $Lookup) {
    if ($mock = Find-Mock $Lookup.CommandName) { $Lookup.Command = $mock }
    elseif (Test-CommandCall) { Add-MissingCall cmdlet ($Lookup.CommandName -replace '^.*[\\/](?=.)') }
}

# Only an error shows that a module, a type, a method or a parameter is missing, that a Windows program could not start,
# or that failsim's own code has a bug.
function Add-MissingFromError([object[]] $Records) {
    # host/property_watch.ps1 cannot send a note.
    if ($null -ne $Asked) {
        foreach ($entry in $Asked.ToArray()) { if (-not $entry.Value) { Send-Lack $entry.Key } }
    }
    $ownCode = "^at [^\n]*, $([regex]::Escape([IO.FileInfo]::new($PSScriptRoot).DirectoryName))/([^\n]*)"
    foreach ($record in $Records) {
        if ($record -is [Management.Automation.IContainsErrorRecord]) { $record = $record.ErrorRecord }
        if ($record -isnot [Management.Automation.ErrorRecord]) { continue }
        $command = ${record}?.InvocationInfo?.MyCommand
        $isOwn = "$($record.ScriptStackTrace)" -match $ownCode
        $place = $isOwn ? $Matches[1].Trim() : ''
        if (-not $isOwn -and $record.Exception -is [Management.Automation.ParameterBindingException] -and $command) {
            $call = $record.InvocationInfo
            Add-FailedChange $command $record (
                "$($call.ScriptLineNumber) $($command.Name) $([uri]::EscapeDataString([string] $call.ScriptName))")
        }
        switch -Regex ($record.FullyQualifiedErrorId) {
            ('^(PropertyNotFound|InvokeMethodOnNull|NullArray|VariableIsUndefined|MethodNotFound|MethodCountCould|' +
                'CannotIndex|System\.(IndexOutOfRange|NullReference)Exception)') {
                if ($isOwn) { Add-MissingCall feature "that has failed inside failsim, at $place"; break }
            }
            '^TypeNotFound\b' {
                # A script may define a type after it has found that the type is missing.
                if ($record.Exception.Message -match '\[(.+?)\][.:]' -and -not ($Matches[1] -as [type])) {
                    Add-MissingCall type $Matches[1]
                }
            }
            '^Modules_Module(WithVersion)?NotFound,' { Add-MissingCall module $record.TargetObject }
            # For #Requires and `using module`, PowerShell has the module's name only in its message.
            '^(ScriptRequiresMissingModules|ModuleNotFoundDuringParse)\z' {
                $names = [regex]::Matches($record.Exception.Message, "(?<=module ')[^']+").ForEach('Value')
                foreach ($name in $names ? $names : $record.TargetObject) { Add-MissingCall module $name }
            }
            '^NativeCommandFailed\b' { if ($command) { Add-MissingCall cmdlet $command.Name } }
            '^MethodNotFound\z' {
                $ofOurType = "\[(?:Failsim|Microsoft\.(?:FailoverClusters|HyperV))\S*\.(\w+)\].*'(\w+)'"
                if ($record.Exception.Message -match $ofOurType) { Add-MissingCall method ($Matches[1, 2] -join '.') }
            }
            '^NamedParameterNotFound,' {
                if ($command -is [Management.Automation.CmdletInfo] -or ${command}?.ModuleName -in
                    'FailoverClusters', 'Hyper-V', 'ClusterAwareUpdating', 'Failsim', 'windows') {
                    Add-MissingCall parameter "$($command.Name) -$($record.Exception.ParameterName)"
                }
            }
        }
    }
}
