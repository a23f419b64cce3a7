# What real Windows clusters did, with one test for each fact. See observed/README.md.
Describe 'Observed' {
    BeforeAll {
        $ErrorActionPreference = 'Stop'
        Import-Module "$PSScriptRoot/observed/observed.psm1"
    }
    AfterAll { Stop-Case }

    foreach ($file in Get-ChildItem "$PSScriptRoot/observed/$env:OBSERVED*.ps1") { . $file }
}
