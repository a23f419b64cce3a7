failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: crash-loop node-1 every=4s for=60s
    label: loop
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 10s
  - hold: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    for: 12s
  - heal: loop
  - expect: node(node-1).state == Up
    within: 10s
