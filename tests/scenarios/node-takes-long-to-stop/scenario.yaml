failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: slow-stop node-1 by=10s for=60s
  - fault: terminate node-1 for=1s
  - expect: vm(web).executes_on in [node-2, node-3]
    within: 6s
  - expect: node(node-1).running and node(node-1).state == Down
  - expect: node(node-1).state == Up
    within: 20s
