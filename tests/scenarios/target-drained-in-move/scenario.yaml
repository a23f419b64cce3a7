failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s --downtime-limit 2s  # Move lasts most of a second
  - when: migration(web).state == Move
    do: node pause node-2 --drain
  - expect: property(node/node-2/NodeDrainStatus).value == 2
    within: 20s
  - expect: vm(web).executes_on in [node-1, node-3] and vm(web).boot == 1
    within: 10s
