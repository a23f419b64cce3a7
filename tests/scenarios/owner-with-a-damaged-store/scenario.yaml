failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-flip node-1 part=log for=10s
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 10s
  - expect: node(node-1).state == Up
    within: 20s
  - hold: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    for: 3s
