failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - expect: vm(web).executing
    within: 5s
  - fault: link-cut all<->all class=control for=8s
  - expect: not vm(web).executing
    within: 4s
  - hold: not vm(web).executing
    for: 2s
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 2
    within: 20s
  - hold: vm(web).owner == node-1 and vm(web).boot == 2
    for: 2s
