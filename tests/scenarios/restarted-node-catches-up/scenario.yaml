failsim: 2
nodes: 3
compact-every: 20
writers: 3
virtual-only: true
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node kill node-3
  - pause: 20s
  - do: node start node-3
  - expect: node(node-3).caught_up and node(node-3).state == Up
    within: 5s
