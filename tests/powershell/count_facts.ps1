# Prints how many facts of observed/ are equal. It fails unless the tests agree with observed/facts.csv and with the
# page of differences. $Tests has all that Pester has discovered. With -IsPartial, only some files were discovered.
param([object[]] $Tests, [switch] $IsPartial)
$ErrorActionPreference = 'Stop'

$kinds = 'Behaviour', 'Error', 'Event', 'Value'
$facts = @(foreach ($test in $Tests.Where({ $_.Tag -and $_.Tag[0] -in $kinds })) {
        [pscustomobject] @{
            Case = @($test.Path -match '^C\d\d ')[-1].Split(' ')[0]; Kind = $test.Tag[0]
            Differs = 'Different' -in $test.Tag; IsSelected = $test.ShouldRun; Passed = $test.Passed
        }
    })

function Format-Count([object[]] $Facts) {
    "$($Facts.Where({ $_.Passed -and -not $_.Differs }).Count) of $($Facts.Count) facts are equal."
}

$selected = @($facts.Where({ $_.IsSelected }))
foreach ($kind in $selected | Group-Object Kind) { "$($kind.Name): $(Format-Count $kind.Group)" }
Format-Count $selected
if ($IsPartial) { return }

$page = Get-Content "$PSScriptRoot/../../docs/reference/windows-differences.md"
$cases = Import-Csv "$PSScriptRoot/observed/facts.csv"
$problems = @(
    foreach ($case in $cases) {
        $own = $facts.Where({ $_.Case -eq $case.Case })
        foreach ($kind in $kinds) {
            $count = $own.Where({ $_.Kind -eq $kind }).Count
            if ($count -ne $case.$kind) { "$($case.Case) has $count tests of the kind $kind, not $($case.$kind)." }
        }
        $differing, $listed = $own.Where({ $_.Differs }).Count, @($page -like "| $($case.Case),*").Count
        if ($differing -ne $listed) { "$($case.Case) has $differing facts that differ, but the page lists $listed." }
    }
    foreach ($fact in $facts.Where({ $_.Case -notin $cases.Case })) { "facts.csv lacks $($fact.Case)." }
    $claim = "$($facts.Where({ -not $_.Differs }).Count) of $($facts.Count) facts are equal"
    if (-not "$page".Contains($claim)) { "The page of differences does not say that $claim." })
if ($problems) { throw $problems -join "`n" }
