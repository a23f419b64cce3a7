failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm pause web
  - expect: vm(web).state == Paused
    within: 2s
  - do: vm reset web
  - expect: vm(web).state == Running and vm(web).executing and vm(web).boot == 2
    within: 5s
