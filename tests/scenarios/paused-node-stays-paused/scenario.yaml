failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node pause node-3 --drain
  - expect: vm(web).executes_on in [node-1, node-2] and property(node/node-3/NodeDrainStatus).value == 2
    within: 20s
  - do: node stop node-3
  - do: node start node-3
  - expect: node(node-3).state == Paused
    within: 20s
  - hold: vm(web).executes_on in [node-1, node-2]
    for: 5s
  - do: node resume node-3 --failback immediate
  - expect: vm(web).executes_on == node-3 and vm(web).boot == 1
    within: 20s
