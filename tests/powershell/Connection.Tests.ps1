# How a cluster is found, with a second one, "far", of one node that is also served with TLS.
Describe 'Connection' {
    BeforeAll {
        $far = "$env:XDG_STATE_HOME/failsim/far"
        # The two nodes need consecutive ports, so these are below the range that the kernel assigns to other tests.
        # They are derived from the subnet of "lab", which differs between suites that run at the same time.
        $lab = Get-Content "$env:XDG_STATE_HOME/failsim/lab/endpoints.json" | ConvertFrom-Json
        $bytes = ([ipaddress] $lab.nodes[0].address).GetAddressBytes()
        $address = "127.0.0.1:$(12000 + 2 * ((256 * $bytes[1] + $bytes[2]) % 10000))"
        function Start-Far {
            $env:FAILSIM_CLUSTER = $null
            $null = Invoke-Failsim up --detach -n 1 --name far --listen $address
            $env:FAILSIM_CLUSTER = 'lab'
        }
        Start-Far
    }
    AfterEach {
        $env:FAILSIM_CLUSTER = 'lab'
        $env:FAILSIM_ADDRESS = $env:FAILSIM_TOKEN_FILE = $env:FAILSIM_CERTIFICATE = $null
    }
    AfterAll { Invoke-Failsim down --purge --dir $far }

    It 'is chosen by name, directory or object, and never guessed' {
        Get-ClusterNode -Cluster far | Should -HaveCount 1
        Get-Cluster $far | Get-ClusterNode | Should -HaveCount 1
        Get-VM -ComputerName (Get-ClusterNode -Cluster far) | Should -BeNullOrEmpty
        $env:FAILSIM_CLUSTER = $null
        { Get-Cluster -ErrorAction Stop } | Should -Throw 'Several clusters are running: far, lab.*'
    }

    It 'goes to an address with the right certificate and token only' {
        $env:FAILSIM_ADDRESS, $env:FAILSIM_TOKEN_FILE = "https://$address", "$far/../lab/token"
        { Get-Cluster -ErrorAction Stop } | Should -Throw -ErrorId 'UntrustedCertificate,*'
        $env:FAILSIM_CERTIFICATE = "$far/certificate.pem"
        { Get-Cluster -ErrorAction Stop } | Should -Throw '*Access is denied' -ErrorId 'Get-Cluster,*'
        $env:FAILSIM_TOKEN_FILE = "$far/token"
        (Add-ClusterGroup remote).Cluster.Name | Should -Be 'far'
        { Stop-ClusterNode node-1 -ErrorAction Stop } | Should -Throw '*only on the machine that runs the cluster*'
        $env:FAILSIM_ADDRESS = $address
        { Get-Cluster -ErrorAction Stop } | Should -Throw -ErrorId 'InvalidSetting,*'
    }

    It 'avoids the address of a dead node, and finds a cluster that was made anew' {
        Get-Cluster far | Should -Be 'far'
        $node = (Get-Content "$far/endpoints.json" | ConvertFrom-Json).nodes[0]
        Invoke-Failsim node kill node-1 --dir $far
        $listener = [Net.Sockets.TcpListener]::new([ipaddress] $node.address, $node.api_port)
        $listener.Start()
        try {
            { Get-Cluster far -ErrorAction Stop } |
                Should -Throw -ErrorId 'ClusterEndpointNotRegistered,*.GetClusterCommand'
            $listener.Pending() | Should -BeFalse
        }
        finally { $listener.Stop() }
        Invoke-Failsim down --purge --dir $far
        Start-Far
        (Get-ClusterNode -Cluster far).State | Should -Be 'Up'
    }

    It 'follows nodes that are added and evicted' {
        "$((Add-ClusterNode node-2 -Cluster far -NoStorage).State)" | Should -Be 'Up'
        Remove-ClusterNode node-2 -Cluster far -Force -ErrorAction Stop
        "$(Get-ClusterNode -Cluster far)" | Should -Be 'node-1'
    }

    It 'needs no import in a second runspace' {
        $job = Start-ThreadJob { "$((Get-ClusterNode node-2).State)" }
        $job | Receive-Job -Wait -AutoRemoveJob -ErrorAction Stop | Should -Be 'Up'
    }
}

Describe 'A cluster whose nodes have their own names' {
    BeforeAll {
        $env:FAILSIM_CLUSTER = $null
        $null = Invoke-Failsim up --detach --nodes 'HV01,HV02' --name named
        $env:FAILSIM_CLUSTER = 'named'
    }
    AfterAll {
        Invoke-Failsim down --purge
        $env:FAILSIM_CLUSTER = 'lab'
        $env:COMPUTERNAME = 'node-1'
    }

    It 'shows them, and finds a node by any of its names' {
        (Get-ClusterNode).Name | Should -Be 'HV01', 'HV02'
        $env:COMPUTERNAME | Should -BeExactly 'HV01'
        (Get-ClusterNode hv02, node-1).Name | Should -BeExactly 'HV02', 'HV01'
        (Get-ClusterNode -Cluster HV02).Count | Should -Be 2
        (New-VM web -MemoryStartupBytes 32MB -ComputerName node-2).ComputerName | Should -BeExactly 'HV02'
        (Add-ClusterNode Hv03).Name | Should -BeExactly 'Hv03'
    }
}

# From ten objects on, properties are read from lists, and a list that has not changed is not parsed again.
Describe 'A script that goes through many objects' {
    BeforeAll {
        $env:FAILSIM_CLUSTER = 'many'
        $names = 10..39 | ForEach-Object { "vm$_" }
        failsim --output json up --on virtual --detach | Out-Null
        $null = Invoke-Failsim vm create @names --modelled --memory 16MiB --owner node-1
    }
    AfterAll {
        Invoke-Failsim down --purge
        $env:FAILSIM_CLUSTER = 'lab'
    }

    It 'sees what another client changes, renames and deletes' {
        $vms, $groups = (Get-VM), (Get-ClusterGroup vm*)
        "$($vms.Notes)$($vms.State -ne 'Off')$($groups.State -ne 'Offline')".Trim() | Should -BeExactly ''
        $null = Invoke-Failsim vm set vm35 --notes changed
        $null = Invoke-Failsim vm start vm36
        $null = Invoke-Failsim vm delete vm37
        $null = Invoke-Failsim vm rename vm38 --to renamed
        $null = Invoke-Failsim vm start renamed
        Wait-Until { "$($vms.Where({ $_.Notes }))" -eq 'vm35' }
        Wait-Until { "$($vms.Where({ $_.State -eq 'Running' }))" -eq 'vm36 renamed' }
        Wait-Until { "$($groups.Where({ $_.State -eq 'Online' }))" -eq 'vm36' }
        $vms.State -eq 'Off' | Should -HaveCount 28
        (Get-VM).Name | Should -Be (, 'renamed' + ($names -notmatch '37|38'))
    }
}
