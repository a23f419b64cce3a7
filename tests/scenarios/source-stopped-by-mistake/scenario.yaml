failsim: 2
nodes: 3
leader: node-3
settings: {DrainOnShutdown: 0}
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 8MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    do: node stop node-1
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 10s
  - expect: migration(web).state == Failure and migration(web).restarted
    within: 10s
  - do: node start node-1
  - expect: node(node-1).state == Up
    within: 10s
