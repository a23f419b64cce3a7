# Each test gets a new cluster. This file needs failsim on the PATH, and its modules on PSModulePath.
# With FAILSIM_ON=virtual, the clusters run in virtual time.
BeforeAll {
    $ErrorActionPreference = 'Stop'
    $PSNativeCommandUseErrorActionPreference = $true  # A command that fails also fails the test.
    Import-Module FailoverClusters

    function Invoke-Failsim { $null = failsim --dir $clusterDirectory --output json @args }

    # Runs a test on a new cluster. If the test fails, its message gets the account of the incident.
    function Use-Cluster([scriptblock] $Test, [string[]] $UpOptions = @()) {
        $clusterDirectory = Join-Path $TestDrive (New-Guid)
        $readyFile = "$clusterDirectory.json"
        $backend = $env:FAILSIM_ON ? $env:FAILSIM_ON : 'processes'
        Invoke-Failsim up --detach --on $backend --exit-with $PID --ready-file $readyFile @UpOptions
        $previousCluster, $env:FAILSIM_CLUSTER = $env:FAILSIM_CLUSTER, $clusterDirectory
        try { & $Test }
        catch {
            if ($_.FullyQualifiedErrorId -like 'PesterTest*') { throw }  # Set-ItResult does not report a failure.
            $PSNativeCommandUseErrorActionPreference = $false  # An error here must not replace the test's error.
            $account = failsim --dir $clusterDirectory explain incident 2>&1 | Out-String
            $PSNativeCommandUseErrorActionPreference = $true
            throw "$_`n$($_.InvocationInfo.PositionMessage)`n`n$account"
        }
        finally {
            $env:FAILSIM_CLUSTER = $previousCluster
            Invoke-Failsim down --purge
        }
    }

    # Sends a request to the control endpoint, which outlives every node.
    function Invoke-Control([string] $Method, [string] $Path, [hashtable] $Body) {
        $ready = Get-Content -LiteralPath $readyFile -Raw | ConvertFrom-Json
        $content = $Body ? @{ Body = ConvertTo-Json $Body; ContentType = 'application/json' } : @{}
        $headers = @{ Authorization = "Bearer $($ready.token)" }
        Invoke-RestMethod "$($ready.url)$Path" -Method $Method -Headers $headers -NoProxy @content
    }

    # Fails the test unless the condition is met within the timeout, in the cluster's time.
    function Wait-Condition([string] $Condition, [int] $Seconds = 30) {
        $null = Invoke-Control POST /v1/wait @{ condition = $Condition; timeout_ms = 1000 * $Seconds }
    }

    # Injects a fault, runs the block, and heals the fault even if the block fails.
    function Use-Fault([string] $FaultLine, [scriptblock] $During) {
        if ($FaultLine -notmatch ' for=') { $FaultLine += ' for=24h' }  # The default of one minute could end too early.
        $injected = Invoke-Control POST /v1/faults @{ order = $FaultLine }
        try { & $During }
        finally {
            try { $null = Invoke-Control DELETE "/v1/faults/$($injected.id)" }
            catch [Microsoft.PowerShell.Commands.HttpResponseException] {
                if ($_.Exception.Response.StatusCode -ne 404) { throw }  # With 404, the fault has already ended.
            }
        }
    }
}

Describe 'A VM' {
    BeforeAll {
        function New-WebVM { Invoke-Failsim vm create web --modelled --memory 16MiB --owner node-1 --start }
    }

    It 'leaves a node that is drained' {
        Use-Cluster {
            New-WebVM
            Suspend-ClusterNode node-1 -Drain -Wait
            (Get-ClusterGroup web).OwnerNode.Name | Should -BeIn node-2, node-3
        }
    }

    It 'stays on its node when the migration fails' {
        Use-Cluster {
            New-WebVM
            Use-Fault 'answer migrate error=21502 count=1' {
                { Move-ClusterVirtualMachineRole web -Node node-2 -ErrorAction Stop } | Should -Throw '*21502*'
            }
            (Get-ClusterGroup web).OwnerNode.Name | Should -Be node-1
        }
    }

    It 'outlives its node' {
        Use-Cluster {
            New-WebVM
            Use-Fault 'kill node-1' {
                Wait-Condition 'vm(web).owner != node-1 and vm(web).state == Running'
                (Get-ClusterGroup web).OwnerNode.Name | Should -BeIn node-2, node-3
            }
            Wait-Condition 'node(node-1).state == Up'
        }
    }
}
