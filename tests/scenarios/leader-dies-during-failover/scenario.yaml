failsim: 2
nodes: 5
leader: node-5
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill node-1 for=30s
  - when: node(node-1).state == Down
    fault: kill leader for=30s
  - expect: vm(web).executing and vm(db).executing
    within: 10s
  - expect: vm(web).owner != node-1 and vm(db).owner != node-1
