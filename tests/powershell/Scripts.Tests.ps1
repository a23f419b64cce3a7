# Each file of scripts/ is written as for Windows, and ends in a comment with what it prints.
# In that comment, a backtick at the end of a line continues the line.
Describe 'Script' {
    BeforeEach { Restore-Lab }

    It '<Name>' -ForEach @(
        (Get-ChildItem "$PSScriptRoot/scripts").ForEach({ @{ Name = $_.BaseName; File = $_.FullName } })
    ) {
        $expected = [regex]::Match((Get-Content -LiteralPath $File -Raw), '(?s)<# prints\n(.+)\n#>').Groups[1].Value
        $expected = $expected -replace '`\n'
        $expected | Should -Not -BeNullOrEmpty
        $global:LASTEXITCODE = 0
        $lines = @(& $File *>&1 | Out-String -Stream -Width 200)
        if ($LASTEXITCODE) { $lines += "exit $LASTEXITCODE" }
        $printed = @($lines.TrimEnd()) -ne '' -join "`n"
        $printed | Should -BeExactly $expected -Because "it printed`n$printed`n"
    }
}
