failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm save web
  - expect: vm(web).state == Saved
    within: 5s
  - do: vm start web
  - expect: vm(web).state == Running and vm(web).executing
    within: 5s
  - expect: vm(web).boot == 1
