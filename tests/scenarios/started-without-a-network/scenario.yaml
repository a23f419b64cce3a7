failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node kill node-2  # first, so that no VM fails over
  - do: node kill node-1
  - do: node kill node-3
  - do: node start node-1
  - fault: isolate node-1 for=60s
  - do: node start node-2
  - fault: isolate node-2 for=60s
  - do: node start node-3
  - hold: not vm(web).executing and not vm(db).executing
    for: 5s
  - expect: not cluster.quorum
    within: 5s
  - heal: all
  - expect: vm(web).executes_on == node-1 and vm(db).executes_on == node-3
    within: 20s
