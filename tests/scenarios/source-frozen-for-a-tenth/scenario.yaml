failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: freeze node-1 for=100ms
  - expect: migration(web).result == Success and vm(web).executes_on == node-2
    within: 20s
  - expect: vm(web).boot == 1 and migration(web).digest == Match
    within: 5s
