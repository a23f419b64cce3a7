failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - pause: 1s
  - do: node kill node-1
  - do: node kill node-2
  - expect: not cluster.quorum
    within: 15s
  - do: node start node-3 --force-quorum
  - expect: vm(web).executes_on == node-3 and property(cluster/FixQuorum).value == 1
    within: 15s
  - do: node start node-1 --prevent-quorum
  - do: node start node-2
  - expect: property(cluster/FixQuorum).value == 0
    within: 15s
  - expect: property(node/node-1/DynamicWeight).value == 1
    within: 15s
  - expect: property(node/node-2/DynamicWeight).value == 1
    within: 15s
