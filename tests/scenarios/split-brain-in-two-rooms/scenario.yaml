failsim: 2
nodes: 5
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-4, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut node-1,node-2<->node-3,node-4,node-5 for=20s
    label: wall
  - expect: vm(web).executes_on in [node-3, node-4, node-5]
    within: 10s
  - hold: vm(db).executes_on == node-4
    for: 3s
  - expect: not node(node-1).quorum and not node(node-2).quorum
  - expect: node(node-1).state == Up and node(node-2).state == Up
    within: 30s
  - expect: vm(web).owner in [node-3, node-4, node-5]
