failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: timer-late node-1 by=400ms for=10s
  - pause: 12s
  - expect: vm(web).executing
    within: 10s
