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
        $copy -like '  old: {owner: node-3, memory: 16MiB*state: off, FailoverThreshold: 4294967294}' |
            Should -HaveCount 1
        $copy -like '    resources:' | Should -HaveCount 1
        "$($copy -like '  web:*')" | Should -Match ([regex]::Escape(
                'AntiAffinityClassNames: ["it''s: #1"], FailoverThreshold: 4294967294, ' +
                'PossibleOwners: [node-1, node-3], Priority: 3000, SameNodeRules: [pair]}'))
    }

    It 'leaves no name in it on request, and what becomes of the cluster is the same' {
        $lines = & $script -Anonymize
        $lines -replace '#.*' -match 'lab|node-|site-|network-|\bweb|\bdb|shop|pair|it''' | Should -BeNullOrEmpty
        $lines | Set-Content "$TestDrive/anonymous.yaml" -Encoding unicode  # as > does in Windows PowerShell
        $verdicts = (Invoke-Failsim whatif "$TestDrive/anonymous.yaml" --only node).cases.groups.fate | Sort-Object
        "$verdicts" | Should -Be "$((Invoke-Failsim whatif --only node).cases.groups.fate | Sort-Object)"
        $verdicts | Should -Contain restarts
    }

    It 'records the answers without changing the cluster, and compares records' {
        $read = { failsim export; (Invoke-Failsim task list).ForEach({ $_.id }) }
        $before = & $read
        & $script "$TestDrive/lab.csv" -Record
        & $read | Should -Be $before
        $rows = Import-Csv "$TestDrive/lab.csv"
        $rows.Value + $rows.Object -match '\blab\b|node-|site-|network-|\bweb|\bdb|shop|pair|failsim|127\.' |
            Should -BeNullOrEmpty
        $rows.Kind | Should -Contain 'event 1201 of Microsoft-Windows-FailoverClustering/Operational'
        $rows.Kind | Should -Not -Contain warning
        $rows.Where({ $_.Name -eq 'HostRecordTTL' })[0].Value = '300'
        $rows.Where({ $_.Name -eq 'AddEvictDelay' })[0].Type = 'Int32'
        $rows.Where({ $_.Name -eq 'DrainOnShutdown' })[0].Name = 'Novel'
        $rows[-1].Kind, $rows[-1].Name = 'event 1 of System', 'Level'
        $rows | Export-Csv "$TestDrive/other.csv"
        $compare = "$(Split-Path $script)/Compare-FailsimRecord.ps1"
        & $compare "$TestDrive/other.csv" "$TestDrive/lab.csv" |
            ForEach-Object { "$($_.Name) $($_.Difference) $($_.Windows) $($_.Failsim)".Trim() } |
            Should -Be 'AddEvictDelay Type Int32 UInt32', 'Novel Missing 1', 'HostRecordTTL Value 300 1200',
                '* Not recorded'
        'Name', 'web' | Set-Content "$TestDrive/vms.csv"
        { & $compare "$TestDrive/vms.csv" "$TestDrive/lab.csv" } | Should -Throw '*not a record*'
    }

    It 'replaces only an empty file or its own earlier result' {
        $file = New-Item "$TestDrive/again.yaml"
        1..2 | ForEach-Object { & $script -Path $file -Cluster lab }
        { & $script -Path $file -Cluster lab -Record } | Should -Throw '*not replaced*'
        Set-Content $file 'failsim-cluster: 1'
        { & $script -Path $file -Cluster lab } | Should -Throw '*not replaced*'
        Get-Content $file | Should -Be 'failsim-cluster: 1'
    }

    It 'is what tools/windows/export/assemble prints' {
        (Get-Content $script) -join "`n" | Should -BeExactly ((& "$(Split-Path $script)/../export/assemble") -join "`n")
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
        [regex]::Matches($tree.Extent.Text, 'Read-Optional (?!Get-)\w+') | Should -BeNullOrEmpty
    }
}

Describe 'Export from Windows with Deserialized <_>' -ForEach $false, $true {
    BeforeAll {
        $deserialized = $_
        function Export-Fake([string] $Path, [bool] $Anonymize, [switch] $Record) {
            $shell = [powershell]::Create()
            try {
                $null = $shell.AddCommand("$PSScriptRoot/windows_cluster.ps1").AddParameters(
                    @{ Path = $Path; Deserialized = $deserialized; Anonymize = $Anonymize; Record = $Record }).Invoke()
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

    It 'records types and events, and replaces all private text consistently' {
        $null = Export-Fake "$TestDrive/windows.csv" -Record
        $rows = Import-Csv "$TestDrive/windows.csv"
        $private = 'HV0|Corp|contoso|alice|bob|555-|payroll|471147|211\W+212|192\.0|db8|elastic|gateway|shares'
        (Get-Content "$TestDrive/windows.csv") -match "$private|Gold|Front|\w{8}-\w{4}-|[^ -~]" |
            Should -BeNullOrEmpty
        $rows.Where({ $_.Name -eq 'ResiliencyLevel' }).ForEach({ $_.Type, $_.Value }) |
            Should -Be Resiliency, AlwaysIsolate
        $entry = @{}
        foreach ($row in $rows.Where({ $_.Kind -eq 'event 1069 of System' })) { $entry[$row.Name] = $row.Value }
        $entry.Message | Should -Be "'Virtual Machine <vm1>' failed: 0x32"
        $entry.MachineName | Should -Be '<host1>.<domain1>'
        $entry['%7'] | Should -Be $rows.Where({ $_.Object -eq '<vm1>' -and $_.Name -eq 'Id' })[0].Value
        $entry['%8'] | Should -BeLike '<text*> <vm2> <host2> 0x8007274C'
        $rows.Value | Should -Contain 'The log System could not be read (-Verbose shows why): <host3>.'
    }

    It 'leaves no name in the warnings on request' {
        Export-Fake "$TestDrive/anonymous.yaml" $true
        (Get-Content "$TestDrive/anonymous.yaml") -replace '#.*' -cmatch
            'HV0|Corp|Gold|192|storage|Dmz|early|setup|data' | Should -BeNullOrEmpty
        (Invoke-Failsim whatif "$TestDrive/anonymous.yaml" --lose host1).cases[0].down | Should -Be 6
    }
}
