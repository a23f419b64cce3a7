failsim: 2
nodes: 3
writers: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill leader for=3s
  - pause: 6s
  - fault: kill leader for=3s
  - pause: 6s
  - fault: kill leader for=3s
  - pause: 6s
  - expect: cluster.leader != none
    within: 5s
