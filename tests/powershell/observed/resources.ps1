# Outages in which a resource failed.

# Source: MicrosoftDocs/SupportArticles-docs, cluster-ip-resources-fail-2-node-2-site-fsw-cluster.md.
Context 'C31 One of two nodes loses the client network' {
    BeforeAll {
        function Start-Outage([int] $Sites) {
            Start-Case --profile 2019 --nodes 2 --networks 2 --sites $Sites
            Invoke-Step quorum set --witness share
            Invoke-Step property set network/network-2 Role 1
            Invoke-Step group create db --owner node-2
            Invoke-Step resource add address --group db --type 'IP Address'
            Invoke-Step group online db
            Invoke-Step fault inject isolate node-2 network=1 --for 1h
        }
        Start-Outage -Sites 2
    }
    It 'shows both interfaces as Failed' -Tag Behaviour {
        Assert-Condition 'network(network-1).state != Up' -Within 1m
        "$((Get-ClusterNetworkInterface -Network network-1).State)" | Should -Be 'Failed Failed'
    }
    It 'fails the IP Address resource at once' -Tag Behaviour {
        Invoke-Step wait 'event(1069, address).occurred' --since 0 --timeout 1s
    }
    It 'leaves the role Failed, even within one site' -Tag Behaviour, Different {
        Assert-Condition 'group(db).owner == node-1 and group(db).state == Failed' -Within 2m
        Start-Outage -Sites 1
        Assert-Condition 'group(db).owner == node-1 and group(db).state == Failed' -Within 2m
    }
}

# Source: joshthecoder.com/2018/12/03/always-run-rhs-in-separate-process.html.
Context 'C33 The server of the witness hangs' {
    BeforeAll {
        Start-Case --profile 2019 --nodes 2
        Invoke-Step quorum set --witness share
        Invoke-Step group create db --owner node-1
        Invoke-Step resource add server --group db
        Invoke-Step group online db
        $before = @(Invoke-Failsim events)[-1].number
        Invoke-Step fault inject freeze share-witness --for 1h
        Invoke-Step time run 6m
    }
    It 'fails the resource of the witness' -Tag Behaviour {
        (Get-ClusterResource 'File Share Witness').State | Should -Be Failed
    }
    It 'keeps the quorum and the owner' -Tag Behaviour {
        Assert-Condition 'cluster.quorum and group(db).owner == node-1'
    }
    It 'does not restart a role in the same resource host' -Tag Behaviour, Different {
        $condition = 'group(db).state == Online and not event(resource-state, server).occurred'
        Invoke-Step wait $condition --since $before --timeout 0s
    }
}
