failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: isolate node-3 for=15s
  - expect: not vm(db).executing and vm(db).owner == node-3
    within: 4s
  - expect: vm(db).executes_on in [node-1, node-2] and vm(db).boot == 2
    within: 5s
  - expect: node(node-3).state == Up
    within: 20s
  - expect: vm(db).executes_on in [node-1, node-2] and vm(web).executes_on == node-1 and vm(web).boot == 1
