failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: grey node-3 for=10s
  - expect: cluster.leader in [node-1, node-2]
    within: 10s
  - pause: 1s
  - hold: vm(web).executes_on == node-1
    for: 3s
