failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    do: migrate cancel web
  - expect: migration(web).state == Canceled and migration(web).result == Cancelled
  - hold: vm(web).owner == node-1 and vm(web).executes_on == node-1
    for: 5s
