failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm reset web
  - expect: vm(web).state == Running and vm(web).executes_on == node-1 and vm(web).boot == 2
    within: 5s
