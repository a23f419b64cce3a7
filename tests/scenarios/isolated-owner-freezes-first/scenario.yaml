failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: isolate node-1 for=15s
    label: cut off
  - expect: not vm(web).executing and vm(web).owner == node-1
    within: 4s
  - expect: vm(web).executes_on in [node-2, node-3]
    within: 5s
  - expect: node(node-1).state == Up
    within: 20s
  - hold: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    for: 5s
