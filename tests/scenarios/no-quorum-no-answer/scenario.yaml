failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node kill node-3
  - do: node kill node-2
  - expect: not cluster.quorum
    within: 5s
  - do: property set cluster Description x
    refused: ERROR_CLUSTER_NO_QUORUM
  - expect: not vm(web).executing
    within: 5s
  - do: node start node-2
  - expect: vm(web).executes_on == node-1
    within: 10s
  - do: property set cluster Description y
  - expect: property(cluster/Description).value == y
