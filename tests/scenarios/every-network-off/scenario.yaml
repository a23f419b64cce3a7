failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut all<->all for=12s
    label: dark
  - expect: not vm(web).executing and not vm(db).executing
    within: 5s
  - hold: not vm(web).executing and not vm(db).executing
    for: 5s
  - expect: vm(web).executes_on == node-1 and vm(db).executes_on == node-3
    within: 30s
