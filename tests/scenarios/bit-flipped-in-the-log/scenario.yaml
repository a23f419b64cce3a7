failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster Description before
  - fault: disk-flip node-2 part=log for=10s
    label: flipped
  - expect: not node(node-2).running and node(node-2).state == Down
    within: 5s
  - do: property set cluster Description meanwhile
  - hold: vm(web).executes_on == node-1 and not node(node-2).running
    for: 2s
  - heal: flipped
  - expect: node(node-2).state == Up
    within: 10s
  - expect: property(cluster/Description).value == meanwhile
