# Export-FailsimCluster.ps1, which is for real clusters, against the lab and against objects shaped like those of
# Windows.
using namespace System.Management.Automation.Language

Describe 'Export' {
    BeforeAll {
        Restore-Lab
        $script = "$PSScriptRoot/../../tools/windows/powershell/Export-FailsimCluster.ps1"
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
                'AntiAffinityClassNames: ["it''s: #1"], PossibleOwners: [node-1, node-3], ' +
                'Priority: 3000, SameNodeRules: [pair]}'))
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
        $called = $tree.FindAll({ param([Ast] $part) $part -is [CommandAst] }, $true).GetCommandName() |
            Sort-Object -Unique
        $ofCluster = @((Get-Command -Module FailoverClusters, Hyper-V, Failsim).Name.Where({ $_ -in $called }))
        $ofCluster.Count | Should -BeGreaterThan 10
        $ofCluster -notlike 'Get-*' | Should -BeNullOrEmpty
    }
}

Describe 'Export from Windows with Deserialized <_>' -ForEach $false, $true {
    BeforeAll {
        $deserialized = $_
        function Export-Fake([string] $Path, [bool] $Anonymize) {
            $shell = [powershell]::Create()
            try {
                $null = $shell.AddCommand("$PSScriptRoot/windows_cluster.ps1").AddParameters(
                    @{ Path = $Path; Deserialized = $deserialized; Anonymize = $Anonymize }).Invoke()
            }
            finally { $shell.Dispose() }
        }
        $file = "$TestDrive/windows.yaml"
        Export-Fake $file $false
        $answer = Invoke-Failsim whatif $file --lose HV01
    }

    It 'keeps down every VM that could not start on another node' {
        ($answer.cases[0].groups | ForEach-Object { "$($_.name) $($_.fate): $($_.rule)" }) -join ', ' | Should -Be (
            'elastic down: memory, gateway down: virtual switch, installer down: local file, ' +
            'modern down: configuration version, pinned down: PossibleOwners, storage down: volume')
    }

    It 'has whatif repeat what the file lacks' {
        foreach ($cause in 'witness is Failed', 'Priority 4000', 'not Up.*HV04', 'Storage Spaces Direct',
            'devices.*storage', 'Get-ClusterAffinityRule failed') {
            $answer.warnings -match $cause | Should -HaveCount 1 -Because $cause
        }
        $answer.warnings -match 'matched with their roles by name' | Should -HaveCount ([int] $deserialized)
        $answer.cases[0].votes | Should -Be 3
    }

    It 'writes volumes, networks, dependencies and group sets' {
        (Invoke-Failsim whatif $file --lose Silver).cases[0].groups.name | Should -Be storage
        $text = Get-Content $file -Raw
        $text | Should -Match "networks: \['Front', 'Back'\]"
        $text | Should -Match ([regex]::Escape("'name _old_': {dependencies: '([IP Address 192.0.2.7])'}"))
        $text | Should -Match ([regex]::Escape("'group_set/later': {Groups: ['elastic'], Providers: ['early']"))
    }

    It 'writes what each role needs' {
        foreach ($volume in 'Bronze', 'Templates') {
            (Invoke-Failsim whatif $file --lose $volume).cases[0].groups.name | Should -Be storage
        }
        $text = Get-Content $file -Raw
        $expected = 'S2DEnabled: 1', "'Gold': {Resiliency: ThreeWayMirror}", "'Silver': {Resiliency: DualParity}",
            "'Bronze': {Resiliency: TwoWayMirror}", "images: ['D:\setup.iso']", "'Back': {Role: 1}",
            "adapters: ['Lan', {switch: 'Dmz', protected: false}]", "'HV02/Lan': {NetAdapters: ['Front']}",
            'processor-compatibility: true', "{type: IP Address$($deserialized ? '' : ", Network: 'Front'")}"
        foreach ($part in $expected) { $text | Should -Match ([regex]::Escape($part)) }
    }

    It 'leaves no name in the warnings on request' {
        Export-Fake "$TestDrive/anonymous.yaml" $true
        (Get-Content "$TestDrive/anonymous.yaml") -replace '#.*' -cmatch
            'HV0|Corp|Gold|192|storage|Dmz|early|setup|data' | Should -BeNullOrEmpty
        (Invoke-Failsim whatif "$TestDrive/anonymous.yaml" --lose host1).cases[0].down | Should -Be 6
    }
}
