# Records the features that scripts request, and whether they are simulated: "KIND NAME" -> bool. Only host/ keeps this
# list. The functions for missing calls also need channel.ps1 and mocks.ps1.

$Asked = [AppDomain]::CurrentDomain.GetData('Failsim.Asked')

function Add-Asked([string] $Kind, [string] $Name, [switch] $Missing) {
    if ($null -eq $Asked) { return }
    if ($Missing) { $Asked["$Kind $Name"] = $false } else { $null = $Asked.TryAdd("$Kind $Name", $true) }
}

# Records a call that has failed because it is not simulated. A sweep learns of it at once, because the script may hide
# the error, or be killed (tools/analysis/sweep/program/missing_commands.h).
function Add-MissingCall([string] $Kind, [string] $Name) {
    Add-Asked $Kind $Name -Missing
    if (-not $env:FAILSIM_MISSING) { return }
    $call = "$Kind $Name" -replace '\s', ' ' -replace '(?<=^.{120}).+'
    if ($env:FAILSIM_CHANNEL) {
        $request = @{ method = 'POST'; target = 'missing-command'; body = ConvertTo-Json @{ call = $call } }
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
        [IO.File]::AppendAllText($env:FAILSIM_MISSING, "$call`n")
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

# Only an error shows that a module, a method or a parameter is missing, or that a Windows program could not start.
function Add-MissingFromError([object[]] $Records) {
    foreach ($record in $Records) {
        if ($record -is [Management.Automation.IContainsErrorRecord]) { $record = $record.ErrorRecord }
        if ($record -isnot [Management.Automation.ErrorRecord]) { continue }
        $command = ${record}?.InvocationInfo?.MyCommand
        switch -Regex ($record.FullyQualifiedErrorId) {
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
