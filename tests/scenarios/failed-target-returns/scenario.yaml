failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    do: node kill node-2
  - expect: migration(web).state == Failure and node(node-2).state == Down
    within: 5s
  - do: node start node-2
  - expect: node(node-2).state == Up
    within: 5s
  - hold: vm(web).executes_on == node-1 and vm(web).boot == 1
    for: 10s
