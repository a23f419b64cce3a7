failsim: 2
nodes: 3
networks: 2
settings: {SameSubnetDelay: 500, SameSubnetThreshold: 10}
vms:
  sql: {memory: 16MiB, modelled: true, dirty-rate: 1MiB/s, owner: node-1}
steps:
  - do: volume add logs
  - do: drive add sql --path 'C:\ClusterStorage\logs\sql.vhdx'
  - do: volume offline logs
  - expect: vm(sql).power_state == PausedCritical and not vm(sql).executing
    within: 30s
  - do: checkpoint create sql
    refused: any
  - do: volume online logs
  - expect: vm(sql).executing and dependencies(sql).are_met
    within: 30s
  # As on many clusters, the network of the VMs carries no cluster traffic.
  - do: property set network/network-2 Role 0
  - do: switch add Guests
  - do: property set switch/node-1/Guests NetAdapters network-2
  - do: adapter set sql --switch Guests
  - fault: isolate node-1 network=2 for=5m
  - expect: vm(sql).is_disconnected
    within: 60s
  - expect: vm(sql).executes_on == node-2 and not vm(sql).is_disconnected and vm(sql).boots == 1
    within: 60s
