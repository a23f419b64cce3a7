failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm save web
  - expect: vm(web).state == Saved
    within: 5s
  - fault: kill node-1 for=30s
  - expect: vm(web).owner in [node-2, node-3] and vm(web).state == Saved
    within: 5s
  - do: vm start web
  - expect: vm(web).state == Running and vm(web).executes_on in [node-2, node-3] and vm(web).boot == 1
    within: 5s
