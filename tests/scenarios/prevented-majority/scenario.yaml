failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: node kill node-1
  - do: node kill node-2
  - do: node kill node-3
  - do: node start node-1 --prevent-quorum
  - do: node start node-2 --prevent-quorum
  - expect: not cluster.quorum
    within: 15s
  - hold: not cluster.quorum
    for: 4s
  - do: node start node-3 --force-quorum
  - expect: vm(web).executing
    within: 15s
  - expect: property(node/node-1/DynamicWeight).value == 1
    within: 15s
  - expect: property(node/node-2/DynamicWeight).value == 1
    within: 15s
