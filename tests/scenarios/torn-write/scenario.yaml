failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster Description acknowledged
  - fault: disk-tear node-2 for=2s
  - expect: node(node-2).state == Down
    within: 5s
  - expect: node(node-2).state == Up
    within: 10s
  - expect: property(cluster/Description).value == acknowledged
