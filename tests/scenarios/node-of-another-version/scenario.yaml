failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: version-skew node-1 for=60s
    label: skew
  - expect: node(node-1).state == Down
    within: 5s
  - expect: vm(web).executes_on in [node-2, node-3]
    within: 10s
  - hold: node(node-1).state == Down
    for: 3s
  - heal: skew
  - expect: node(node-1).state == Up
    within: 10s
