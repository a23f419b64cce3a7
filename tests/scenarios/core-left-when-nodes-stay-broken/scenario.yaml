failsim: 2
nodes: 5
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
left-broken: [node-1, node-2]
steps:
  - do: node kill node-1
  - do: node kill node-2
  - expect: vm(web).executing and vm(db).executing
    within: 10s
