failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: property set group/web LockedFromMoving 1
  - do: node pause node-1 --drain
  - expect: property(node/node-1/NodeDrainStatus).value == 3
    within: 10s
  - hold: vm(web).executes_on == node-1
    for: 2s
  - do: node resume node-1
  - do: node pause node-1 --drain --force
  - expect: vm(web).owner != node-1 and property(node/node-1/NodeDrainStatus).value == 2
    within: 20s
