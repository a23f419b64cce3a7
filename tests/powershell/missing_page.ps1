# Prints docs/reference/missing.md.
$missing = Import-PowerShellDataFile "$PSScriptRoot/../../tools/windows/powershell/lib/missing.psd1"

function Format-Row([hashtable] $Table) {
    foreach ($key in $Table.Keys | Sort-Object) {
        "| $($key -replace '^(Microsoft|Failsim)\..*\.') | ``$($Table[$key] -join '`, `')`` |"
    }
}

'# What the PowerShell modules lack'
''
'`tests/powershell/missing_page.ps1` prints this page from `tools/windows/powershell/lib/missing.psd1`. ' +
    '`failsim coverage` counts'
'each use of a missing cmdlet, parameter or listed property behind the gateway.'
''
'A run that calls a missing cmdlet is inconclusive, unless you [mock it](../how-to/run.md#mock-what-failsim-lacks).'
''
'## Cmdlets'
''
'These are the other cmdlets of `FailoverClusters` and `Hyper-V` in the reference of Windows Server 2025.'
''
'| why they are missing | cmdlets |'
'|---|---|'
Format-Row $missing.Cmdlets
''
'## Cmdlets that always return nothing'
''
'These cmdlets exist, but failsim has none of their objects. ' +
    'A check that relies on one of them therefore always passes.'
'`failsim coverage` lists each use with the kind `empty`. `up --strict` allows them.'
''
'| module | cmdlets |'
'|---|---|'
$empty = @{}
foreach ($module in Import-Module Failsim, Hyper-V -PassThru) {
    $empty[$module.Name] = $module.ExportedFunctions.Values.Where({ $_.Definition -match 'Add-Asked empty' }).Name |
        Sort-Object
}
Format-Row $empty
''
'## Properties'
''
'These properties read as `$null`, because the cluster has nothing to compute them from. The list covers the types that'
'scripts read most. Any other missing property is counted only for an instance that a WMI query has returned.'
''
'| type | properties |'
'|---|---|'
Format-Row $missing.Properties
