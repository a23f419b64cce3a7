failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: volume-stall stall=3s for=3s
  - pause: 4s
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 1
    within: 5s
