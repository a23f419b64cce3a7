failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: guest-fail node-2 step=prepare
  - do: migrate web --to node-2
  - expect: migration(web).state == Failure
    within: 5s
  - do: migrate web --to node-3
  - expect: vm(web).executes_on == node-3 and migration(web).result == Success
    within: 10s
  - do: migrate web --to node-1
  - expect: vm(web).executes_on == node-1 and migration(web).result == Success
    within: 10s
  - hold: vm(web).executes_on == node-1 and vm(web).boot == 1 and migration(web).reason == S_OK
    for: 20s
