failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: guest-fail node-2 step=prepare
  - do: migrate web --to node-2
  - expect: migration(web).state == Failure and vm(web).executes_on == node-1 and vm(web).boot == 1
    within: 10s
  - do: migrate web --to node-2
  - expect: migration(web).result == Success and vm(web).executes_on == node-2 and vm(web).boot == 1
    within: 10s
