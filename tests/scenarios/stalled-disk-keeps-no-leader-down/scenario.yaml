failsim: 2
nodes: 5
virtual-only: true
left-broken: [node-1, node-3]
vms:
  web: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut node-1->all for=60s
  - fault: disk-stall node-3 for=60s
  - fault: link-cut all->node-4 for=5s
  - fault: kill leader for=5s
  - pause: 8s
  - expect: cluster.leader in [node-2, node-4, node-5]
    within: 5s
  - hold: cluster.leader != none
    for: 10s
