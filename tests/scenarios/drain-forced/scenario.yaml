failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm pause web
  - expect: vm(web).state == Paused
    within: 10s
  - do: node pause node-1 --drain
  - expect: property(node/node-1/NodeDrainStatus).value == 3 and vm(web).owner == node-1
    within: 20s
  - do: node pause node-1 --drain --force
  - expect: property(node/node-1/NodeDrainStatus).value == 2
    within: 20s
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 20s
