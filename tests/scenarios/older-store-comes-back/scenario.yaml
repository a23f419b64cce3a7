failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill node-2 for=1s
  - expect: node(node-2).state == Down
    within: 5s
  - expect: node(node-2).state == Up
    within: 10s
  - do: property set cluster Description acknowledged
  - fault: disk-restore node-2 age=1 for=60s
    label: old
  - expect: not node(node-2).running
    within: 5s
  - hold: vm(web).executes_on == node-1
    for: 3s
  - heal: old
  - expect: node(node-2).state == Up
    within: 10s
  - expect: property(cluster/Description).value == acknowledged
