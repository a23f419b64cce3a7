failsim: 2
nodes: 3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 8MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    do: node pause node-2 --drain
  - expect: migration(web).state == Failure and vm(web).executes_on == node-1
    within: 10s
  - expect: property(node/node-2/NodeDrainStatus).value == 2 and vm(web).boot == 1
    within: 10s
