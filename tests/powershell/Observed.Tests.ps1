# What real Windows clusters did, with one test for each fact. See observed/README.md.
Describe 'Observed' {
    BeforeAll {
        $ErrorActionPreference = 'Stop'
        Import-Module "$PSScriptRoot/observed/observed.psm1"
    }
    AfterAll { Stop-Case }

    foreach ($file in Get-ChildItem "$PSScriptRoot/observed/*.ps1") { . $file }

    It 'lists each fact that differs on the page of differences' {
        $tagged = switch -Regex (Get-Content "$PSScriptRoot/observed/*.ps1") {
            "^Context '(C\d+)" { $case = $Matches[1] }
            '-Tag \w+, Different' { $case }
        }
        $listed = switch -Regex -File "$PSScriptRoot/../../docs/reference/windows-differences.md" {
            '^\| (C\d+)' { $Matches[1] }
        }
        $listed | Sort-Object | Should -Be ($tagged | Sort-Object)
    }
}
