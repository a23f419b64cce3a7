failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-flip node-3 part=table for=10s
  - expect: cluster.leader in [node-1, node-2] and not node(node-3).running
    within: 10s
  - do: property set cluster Description written
  - hold: vm(web).executes_on == node-1 and vm(web).boot == 1
    for: 3s
  - expect: node(node-3).state == Up
    within: 20s
