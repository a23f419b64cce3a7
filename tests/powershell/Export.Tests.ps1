# Export-FailsimCluster.ps1, which is for real clusters, against the lab.
using namespace System.Management.Automation.Language

Describe 'Export' {
    BeforeAll {
        Restore-Lab
        $script = "$PSScriptRoot/../../tools/powershell/Export-FailsimCluster.ps1"
        $settings = ('Priority', '3000', '2000'), ('AntiAffinityClassNames', "it's: #1", ''),
            ('PossibleOwners', 'node-1;node-3', ''), ('SameNodeRules', 'pair', '')
        $null = foreach ($one in $settings) { Invoke-Failsim property set group/web $one[0] $one[1] }
    }
    AfterAll { $null = foreach ($one in $settings) { Invoke-Failsim property set group/web $one[0] $one[2] } }

    It 'writes a file that is imported as the same cluster' {
        & $script -Path "$TestDrive/lab.yaml" -Cluster lab
        $null = Invoke-Failsim up --detach --import "$TestDrive/lab.yaml" --name copy
        try { $copy = failsim export --cluster copy } finally { $null = Invoke-Failsim down --purge --cluster copy }
        $copy | Should -Contain 'sites: [site-1, site-2]'
        $copy | Should -Contain 'networks: [network-1, network-2]'
        $copy | Should -Contain '  node-2: {memory: 4GiB, site: site-2}'
        $copy -like '  old: {owner: node-3, memory: 16MiB*state: off}' | Should -HaveCount 1
        $copy -like '    resources:' | Should -HaveCount 1
        "$($copy -like '  web:*')" | Should -Match ([regex]::Escape(
                'AntiAffinityClassNames: ["it''s: #1"], PossibleOwners: [node-1, node-3], Priority: 3000, SameNodeRules: [pair]}'))
    }

    It 'leaves no name in it on request, and what becomes of the cluster is the same' {
        $lines = & $script -Anonymize
        $lines -replace '#.*' -match 'lab|node-|site-|network-|\bweb|\bdb|shop|pair|it''' | Should -BeNullOrEmpty
        $lines | Set-Content "$TestDrive/anonymous.yaml" -Encoding unicode  # as > does in Windows PowerShell
        $verdicts = (Invoke-Failsim whatif "$TestDrive/anonymous.yaml" --only node).cases.groups.fate | Sort-Object
        "$verdicts" | Should -Be "$((Invoke-Failsim whatif --only node).cases.groups.fate | Sort-Object)"
        $verdicts | Should -Contain restarts
    }

    It 'only reads, and has no syntax that Windows PowerShell 5.1 lacks' {
        $tokens = $null
        $tree = [Parser]::ParseFile($script, [ref] $tokens, [ref] $null)
        $tokens.Where({ $_.Kind -match '^(Question|AndAnd|OrOr)' }) | Should -BeNullOrEmpty
        (Get-Content -LiteralPath $script -Raw) -cmatch '[^\x00-\x7F]' | Should -BeFalse
        $called = $tree.FindAll({ $args[0] -is [CommandAst] }, $true).GetCommandName() | Sort-Object -Unique
        $ofCluster = @((Get-Command -Module FailoverClusters, Hyper-V, Failsim).Name.Where({ $_ -in $called }))
        $ofCluster.Count | Should -BeGreaterThan 10
        $ofCluster -notlike 'Get-*' | Should -BeNullOrEmpty
    }
}
