failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: property set cluster Description older
  - pause: 1s
  - do: node kill node-3
  - do: property set cluster Description newer
  - do: node start node-3 --force-quorum
  - expect: property(cluster/Description).value == older and property(cluster/FixQuorum).value == 0
    within: 15s
  - expect: property(node/node-1/DynamicWeight).value == 1
    within: 15s
  - expect: property(node/node-2/DynamicWeight).value == 1
    within: 15s
  - do: node kill node-3
  - expect: node(node-3).state == Down and vm(web).executing
    within: 15s
  - hold: property(cluster/Description).value == older
    for: 4s
