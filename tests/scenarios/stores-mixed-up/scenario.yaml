failsim: 2
nodes: 5
leader: node-2
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-swap node-4,node-5 for=8s
    label: swapped
  - expect: node(node-4).state == Down and node(node-5).state == Down and not node(node-4).running and not node(node-5).running
    within: 10s
  - hold: vm(web).executes_on == node-1 and not node(node-4).running and not node(node-5).running
    for: 2s
  - heal: swapped
  - expect: node(node-4).state == Up and node(node-5).state == Up
    within: 10s
