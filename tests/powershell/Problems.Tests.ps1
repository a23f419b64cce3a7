# Puts a cluster into ten bad states, and finds the same problems in every view. The clock is paused, so a state lasts
# while the views are read. Each case lists its problems as "KIND|NAME|REASON|LABEL".
$Cases = @(
    @{
        State = 'a VM whose only possible owner is dead'; Cause = 'possible owner'
        Steps = 'group owners web --possible node-2', 'node kill node-2', 'wait vm(web).state==TurnedOff'
        Problems = 'node|node-2|node-down|Down', 'vm|web|vm-stranded|stranded'
    }
    @{
        State = 'a failed drain'; Cause = "VM 'web' cannot leave"
        Steps = 'group lock web', 'node drain node-2 --no-wait', 'wait node(node-2).drain_status==Failed'
        Problems = , 'node|node-2|drain-failed|drain failed'
    }
    @{
        State = 'a hung VM on a paused node'; Cause = 'It still runs web'
        Steps = 'node pause node-2', 'guest hang web'
        Problems = 'vm|web|vm-hung|hung', 'node|node-2|node-in-use|still in use'
    }
    @{
        State = 'a drain behind a suspended migration'; Cause = '0 of 2 roles moved, 1 moving, 1 queued'
        Steps = 'vm create www --modelled --owner node-2 --start', 'property set cluster MaximumParallelMigrations 1',
        'migrate web --to node-3 --bandwidth 64KiB/s --no-wait', 'wait vm(web).migration_state==DataTransfer',
        'migrate suspend web', 'node drain node-2 --no-wait'
        Problems = 'vm|web|migration-suspended|migration suspended', 'node|node-2|node-draining|draining'
        HyperV = 'Migrating virtual machine (suspended); Ok MigratingVirtualMachine; 2 32774; 5'
    }
    @{
        State = 'an offline data volume'; Cause = 'The volume data is Unavailable'
        Steps = 'volume add data', 'disk create C:\ClusterStorage\data\d.vhdx --size 1GiB',
        'drive add web --path C:\ClusterStorage\data\d.vhdx', 'volume offline data'
        Problems = 'volume|data|volume-unavailable|Unavailable', 'vm|web|vm-paused-on-storage|waiting for storage'
        HyperV = 'Disk(s) encountered critical IO errors; Degraded CriticalIoError; 3 32795; 25'
    }
    @{
        State = 'an isolated node'; Cause = 'Its node node-2 is isolated'
        Steps = 'fault inject isolate node-2 --for 1h', 'wait node(node-2).state==Down'
        Problems = 'node|node-2|node-isolated|Isolated', 'vm|web|vm-unmonitored|unmonitored',
        'vm|web|vm-paused-on-storage|waiting for storage'
        HyperV = 'Disk(s) encountered critical IO errors; Degraded CriticalIoError; 3 32795; 25'
    }
    @{
        State = 'a failed network adapter'; Cause = 'It reaches no other node'
        Steps = 'property set cluster S2DEnabled 1', 'switch add lan', 'adapter set web --switch lan', 'group lock web',
        'fault inject isolate node-2 network=1 --for 1h', 'wait vm(web).is_disconnected==true'
        Problems = 'vm|web|vm-disconnected|disconnected', 'interface|node-2 - network-1|interface-failed|Failed'
        Faults = , 'NetworkAdapter.Disconnected'
    }
    @{
        State = 'a failed resource'; Cause = 'Resource app has failed'
        Steps = 'group create shop', 'resource add app --group shop', 'property set resource/app RestartAction 0',
        'group online shop', 'resource fail app'
        Problems = , 'resource|app|resource-failed|Failed'
    }
    @{
        State = 'a storage pool with a dead node'; Cause = 'not fully resilient'
        Steps = 'property set cluster S2DEnabled 1', 'node kill node-3', 'wait volume(Volume1).health==Degraded'
        Problems = 'node|node-3|node-down|Down', 'volume|Volume1|volume-degraded|Degraded'
        Faults = , 'Server.Down'
    }
    @{
        State = 'no quorum'; Cause = 'node-1 reaches 1 of 3 votes'
        Steps = 'node kill node-3', 'wait node(node-3).state==Down', 'node kill node-2', 'wait cluster.quorum==false'
        Problems = 'cluster|ill|no-quorum|no quorum', 'node|node-3|node-down|Down', 'node|node-2|node-unreachable|Down'
    }
)

Describe 'Every view' {
    BeforeAll {
        $ErrorActionPreference = 'Stop'
        $env:FAILSIM_CLUSTER = 'ill'
        $null = failsim --output json up --on virtual --detach --networks 2 --set ResiliencyDefaultPeriod=240
        $address = (Invoke-Failsim node show node-1).address
        $headers = @{ Authorization = "Bearer $(Get-Content $env:XDG_STATE_HOME/failsim/ill/token)" }
        function Read-Route([string] $Path) {
            Invoke-RestMethod "http://${address}:7080/$Path" -Headers $headers -NoProxy
        }
        function Read-Text { "$(failsim @args 2>&1)" -replace '\s+', ' ' }
        function Get-FeedProblem { (Read-Route v1/stream).problems.PSObject.Properties.ForEach({ $_.Name }) }
    }
    BeforeEach {
        $null = Invoke-Failsim reset
        $null = Invoke-Failsim time pause
        $null = Invoke-Failsim wait 'interface("node-2 - network-1").state == Up'
        $null = Invoke-Failsim vm create web --modelled --owner node-2 --start
    }
    AfterAll {
        $null = Invoke-Failsim down --purge
        $env:FAILSIM_CLUSTER = 'lab'
    }

    It 'shows <State>' -ForEach $Cases {
        $case = $_
        Read-Text status | Should -BeLike 'cluster ill is healthy*'
        $null = foreach ($step in $Steps) {
            $words = -split $step
            Invoke-Failsim @words
        }
        $expected = @($Problems | ConvertFrom-Csv -Delimiter '|' -Header Kind, Name, Reason, Label)
        $ids = @($expected.ForEach({ "$($_.Reason):$($_.Name)" }))

        $status = Invoke-Failsim status
        $status.problems.id | Should -Be $ids
        (Read-Route v1/problems).id | Should -Be $ids
        [regex]::Matches((Read-Route metrics), '(?m)^failsim_problem\{.*name="(.*?)",reason="(.*?)"') |
            ForEach-Object { $_.Result('$2:$1') } | Should -Be $ids
        Wait-Until { "$(Get-FeedProblem | Sort-Object)" -eq "$($ids | Sort-Object)" }
        foreach ($text in (Read-Text status), (Read-Text top)) {
            foreach ($phrase in @($status.problems.summary) + $Cause) { $text | Should -BeLike "*$phrase*" }
        }
        foreach ($one in $expected.Where({ $_.Kind -notin 'cluster', 'interface' })) {
            $problem = $status.problems.Where({ $_.reason -eq $one.Reason })[0]
            foreach ($list in $one.Kind -eq 'vm' ? 'vm', 'group' : $one.Kind) {
                Read-Text $list list $one.Name --state $one.Label | Should -BeLike "*$($problem.cause)*"
            }
            if (-not $problem.group) { continue }
            $summaries = $status.problems.Where({ $_.group -eq $problem.group }).summary
            Read-Text explain group $problem.group | Should -BeLike "$($summaries -join '*')*"
        }
        if (-not $status.quorum) { return }

        (Get-Cluster -Name ill).Description = 'A write ends the cached reads.'
        $vm = Get-ClusterGroup web | Get-VM
        $system = Get-CimInstance Msvm_ComputerSystem -Namespace root/HyperVCluster/v2 -Filter "ElementName = 'web'"
        "$($vm.Status); $($vm.OperationalStatus); $($system.OperationalStatus); $($system.HealthState)" |
            Should -Be ($case['HyperV'] ?? 'Operating normally; Ok; 2; 5')
        $vm.StatusDescriptions | Should -Be $system.StatusDescriptions
        if ($case['Faults']) { (Get-HealthFault).FaultType -replace '.*FaultType\.' | Should -Be $case.Faults }
    }
}
