failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm pause web
  - expect: vm(web).state == Paused
    within: 2s
  - hold: vm(web).state == Paused and not vm(web).executing
    for: 5s
  - do: vm resume web
  - expect: vm(web).state == Running and vm(web).executes_on == node-1 and vm(web).boot == 1
    within: 2s
