failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: volume-restart
  - hold: vm(web).owner == node-1 and vm(web).boot == 1
    for: 5s
  - expect: vm(web).executing
    within: 1s
