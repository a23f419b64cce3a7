failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node pause node-1 --drain
  - expect: property(node/node-1/NodeDrainStatus).value == 2
    within: 20s
  - do: node kill node-1
  - do: node start node-1
  - expect: node(node-1).state == Paused
    within: 20s
  - do: node kill node-2
  - expect: vm(web).executes_on == node-3
    within: 20s
