failsim: 2
nodes: 3
virtual-only: true
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: clock-jump node-1 by=300s for=10s
  - fault: clock-jump node-2 by=-300s for=10s
  - hold: vm(web).executes_on == node-1 and node(node-1).state == Up and node(node-2).state == Up
    for: 15s
