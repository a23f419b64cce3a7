failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 1MiB/s --timeout 5s
  - expect: migration(web).state == Failure and migration(web).result == TimeOutError
    within: 10s
  - hold: vm(web).executes_on == node-1 and vm(web).boot == 1
    for: 3s
