failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-corrupt node-1->all share=100% class=data for=60s
  - do: node pause node-1 --drain
  - expect: property(node/node-1/NodeDrainStatus).value == 3 and migration(web).state == Failure
    within: 20s
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 1
  - do: node pause node-1 --drain --force
  - expect: property(node/node-1/NodeDrainStatus).value == 2
    within: 20s
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 20s
