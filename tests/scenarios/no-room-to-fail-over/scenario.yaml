failsim: 2
nodes: 3
leader: node-3
node-memory: 64MiB
vms:
  web: {memory: 48MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 48MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
  mail: {memory: 48MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node kill node-1
  - hold: not vm(web).executing and vm(db).executing and vm(mail).executing
    for: 10s
  - do: node start node-1
  - expect: vm(web).executes_on == node-1
    within: 10s
