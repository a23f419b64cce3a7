failsim: 2
nodes: 3
leader: node-1
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: isolate node-1 for=15s
  - expect: cluster.leader in [node-2, node-3]
    within: 5s
  - expect: vm(web).executes_on in [node-2, node-3]
    within: 5s
  - expect: node(node-1).state == Up
    within: 20s
  - expect: vm(web).executes_on in [node-2, node-3] and cluster.leader in [node-2, node-3]
