failsim: 2
nodes: 3
leader: node-3
writers: 2
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: freeze node-3 for=6s
  - expect: cluster.leader in [node-1, node-2]
    within: 5s
  - expect: node(node-3).state == Down
    within: 5s
  - expect: node(node-3).state == Up
    within: 10s
  - expect: not node(node-3).leads and vm(web).executes_on == node-1 and vm(web).boot == 1
