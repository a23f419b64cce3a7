failsim: 2
nodes: 5
writers: 5
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut minority<->majority for=8s
  - pause: 12s
  - fault: link-cut minority<->majority for=8s
  - pause: 12s
  - expect: cluster.leader != none and vm(web).executing
    within: 10s
