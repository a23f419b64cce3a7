failsim: 2
nodes: 2
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node kill node-2
  - expect: not vm(web).executing and not cluster.quorum
    within: 5s
  - hold: not vm(web).executing
    for: 5s
  - do: node start node-2
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 2
    within: 10s
