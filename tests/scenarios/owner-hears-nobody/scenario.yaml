failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut all->node-1 for=60s
  - expect: vm(web).executing and vm(web).owner != node-1
    within: 10s
