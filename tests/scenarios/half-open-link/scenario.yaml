failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut node-3->node-1 for=10s
  - pause: 12s
  - expect: vm(web).executing and cluster.leader != none
    within: 10s
