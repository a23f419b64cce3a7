failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: stutter node-1 every=600ms for=60s
    label: moments
  - hold: node(node-1).state == Up and vm(web).owner == node-1 and vm(web).boot == 1
    for: 8s
  - heal: moments
  - fault: stutter node-1 every=8s for=60s
    label: long
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 10s
  - hold: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    for: 12s
  - heal: long
  - expect: node(node-1).state == Up
    within: 10s
