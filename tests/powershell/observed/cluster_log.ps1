# The files that Get-ClusterLog writes.

Context 'The log of a node that has lost quorum after a move' {
    BeforeAll {
        function Get-Section([string] $Title) {
            $lines.Where({ $_ -ceq "[=== $Title ===]" }, 'SkipUntil').Where({ -not $_ }, 'Until') |
                Select-Object -Skip 1
        }
        Start-Case --profile 2016
        Add-RunningVM web node-1
        $null = Move-ClusterVirtualMachineRole web -Node node-2
        Invoke-Step fault inject isolate node-2 --for 1h
        Invoke-Step node kill node-3
        Invoke-Step time run 3m
        $files = Get-ClusterLog -Destination $TestDrive
        $lines = Get-Content $files[1]
        $trace = (Get-Section 'Cluster Logs') -join "`n"
    }

    # Source: zeroch/FailoverDetector, FailoverDetectorTests/Data/UnitTest/ClusterLog/TestCase_0.txt.
    Context 'C26 A node loses its peers and quorum' {
        It 'has the critical events as lines that begin with [System]' -Tag Event {
            "$((Get-Section System) -match '^\[System\] \S+ DBG   ')" | Should -BeLike '*node-1*removed*quorum*RHS*'
        }
    }

    # Source: MicrosoftDocs/SupportArticles-docs, on troubleshooting the failover of availability groups.
    Context 'C27 A node loses quorum' {
        It 'loses its routes and connections first' -Tag Event {
            $trace | Should -Match '(?s)\[IM\] [^\n]+ unreachable from .*\[NODE\] [^\n]+ 1 is broken.*Lost quorum'
        }
        It 'reports the loss with status 5925' -Tag Event {
            $trace | Should -Match '\[QUORUM\] Node 2: Lost quorum \(2\)\n.*\(status = 5925\)'
        }
        It 'ends its resource host last' -Tag Event {
            $trace | Should -Match '(?s)Lost quorum.*\[RHS\] Cluster service has terminated'
        }
        It 'is not in the log of the dead node' { $files[2] | Select-String 'Lost quorum' | Should -BeNullOrEmpty }
    }

    # Sources: the four parsers that docs/reference/cluster-log.md names.
    Context 'C35 The layout of cluster.log' {
        It 'is named after its node' -Tag Event { $files[1].Name | Should -BeExactly node-2_cluster.log }
        It 'is UTF-16' -Tag Event { [IO.File]::ReadAllBytes($files[1])[0..3] | Should -Be 0xFF, 0xFE, 0x5B, 0 }
        It 'has the prefix in each line of the trace' -Tag Event {
            $prefix = '^[\da-f]{8}\.[\da-f]{8}::\d{4}/\d\d/\d\d-\d\d:\d\d:\d\d\.\d{3} (INFO|WARN|ERR )  '
            $trace.Split("`n") | Should -MatchExactly $prefix
        }
        It 'has the sections <Titles>' -Tag Event -ForEach @(
            @{ Titles = 'Nodes', 'Groups', 'Resources', 'Cluster Logs' }
            @{ Titles = 'Networks', 'Network Interfaces', 'Volumes', 'System' }
        ) { foreach ($title in $Titles) { @(Get-Section $title).Count | Should -BeGreaterThan 1 -Because $title } }
        It 'begins with the section Cluster' -Tag Event { $lines[0] | Should -BeExactly '[=== Cluster ===]' }
        It 'ends a table with an empty line' -Tag Event {
            (Get-Section Nodes | ConvertFrom-Csv).IsLocalNode | Should -Be 'false', 'true', 'false'
        }
        It 'has the columns of Windows' -Tag Event {
            $group = Get-Section Groups | ConvertFrom-Csv | Where-Object ObjectName -EQ web
            $group._state, $group._pOwnerNode, $group._previousOwner | Should -Be Online, 2, 1
            $resources = Get-Section Resources | ConvertFrom-Csv | Where-Object ObjectId -In (-split $group.resources)
            $resources.resourceType | Should -Be 'Virtual Machine', 'Virtual Machine Configuration'
        }
        It 'names the build, the time zone and the node' -Tag Event {
            "$(Get-Section Cluster)" | Should -BeLike 'Build Number 14393 *time zone*Current node: name (node-2) id (2)'
        }
        It 'has a line for the move' -Tag Event {
            $move = '[RCM] move of group web from node-1(1) to node-2(2) of type MoveType::Manual is about to succeed'
            $trace | Should -MatchExactly ([regex]::Escape($move))
        }
        It 'can leave out the tables and the old lines' {
            $text = Get-ClusterLog node-2 $TestDrive -TimeSpan 1 -UseLocalTime -SkipClusterState | Get-Content -Raw
            $text | Should -Match 'generated using local time'
            $text | Should -Not -Match '=== Groups|move of group'
        }
    }
}
