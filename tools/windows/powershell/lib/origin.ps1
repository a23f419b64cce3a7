# Finds the place in the user's script that causes a request, which a fault sweep shows in its findings.

$IsSwept = [bool] $env:FAILSIM_SWEEP
$OwnFolder = "$([IO.Path]::GetDirectoryName($PSScriptRoot))/"

# Returns the header Request-Origin (node/api/request_origin.h), or an empty text for code that is in no file. In a
# pipeline, a cmdlet runs inside the frames of the previous one, so the place of its invocation counts.
function Get-RequestOrigin {
    foreach ($frame in [runspace]::DefaultRunspace.Debugger.GetCallStack()) {
        $place, $name = $frame, ''
        if (-not $place.ScriptName -or $place.ScriptName.StartsWith($OwnFolder, [StringComparison]::Ordinal)) {
            $place = $frame.InvocationInfo
            if ($null -eq $place -or -not $place.ScriptName -or
                $place.ScriptName.StartsWith($OwnFolder, [StringComparison]::Ordinal)) { continue }
            $name = $place.MyCommand -is [Management.Automation.FunctionInfo] ? $place.MyCommand.Name :
                $place.InvocationName
            if (-not $name) { continue }
        }
        $script = [uri]::EscapeDataString($place.ScriptName)
        return "$($place.ScriptLineNumber) $([uri]::EscapeDataString($name)) $script"
    }
    ''
}
