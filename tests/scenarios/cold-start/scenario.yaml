failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster Description kept
  - do: node kill node-1
  - do: node kill node-2
  - do: node kill node-3
  - pause: 5s
  - do: node start node-1
  - do: node start node-2
  - do: node start node-3
  - expect: vm(web).executing and vm(db).executing
    within: 20s
  - expect: property(cluster/Description).value == kept
