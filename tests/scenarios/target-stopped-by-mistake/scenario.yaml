failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 8MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    do: node stop node-2
  - expect: migration(web).state == Failure and vm(web).executes_on == node-1
    within: 10s
  - do: node start node-2
  - expect: node(node-2).state == Up
    within: 10s
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success and vm(web).boot == 1
    within: 20s
