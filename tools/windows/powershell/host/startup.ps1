# Prepares a process that runs jobs. host.ps1 and script_host.ps1 begin with it.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

Import-Module "$PSHOME/Modules/Microsoft.PowerShell.Utility"  # See lib/core.psm1.
Import-Module "$PSHOME/Modules/Microsoft.PowerShell.Management"  # That of a sweep would load the mocks here.
& "$PSScriptRoot/process.ps1"
[AppDomain]::CurrentDomain.SetData('Failsim.Asked',
    [Collections.Concurrent.ConcurrentDictionary[string, bool]]::new([StringComparer]::OrdinalIgnoreCase))
foreach ($part in '../lib/asked', '../lib/channel', 'console', 'output', 'sessions', 'jobs') {
    . "$PSScriptRoot/$part.ps1"
}

$MostAsked, $LongestName = 500, 200

function Get-Asked {
    foreach ($entry in $Asked.ToArray() | Select-Object -First $MostAsked) {
        $kind, $name = $entry.Key.Split(' ', 2)
        @{ kind = $kind; name = $name.Substring(0, [math]::Min($name.Length, $LongestName)); is_there = $entry.Value }
    }
}

# .NET cannot unload an assembly, so a process in which a job has compiled or loaded one must not run another job.
function Test-ForeignAssembly {
    $own = "$PSHOME/", [Runtime.InteropServices.RuntimeEnvironment]::GetRuntimeDirectory()
    foreach ($assembly in [AppDomain]::CurrentDomain.GetAssemblies()) {
        if ($assembly.IsDynamic) { continue }
        if (-not $assembly.Location.StartsWith($own[0], 'Ordinal') -and
            -not $assembly.Location.StartsWith($own[1], 'Ordinal')) {
            return $true
        }
    }
    $false
}
