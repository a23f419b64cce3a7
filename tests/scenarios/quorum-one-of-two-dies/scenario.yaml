failsim: 2
nodes: 2
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: node kill node-2
  - expect: not cluster.quorum and not vm(web).executing
    within: 15s
  - hold: not vm(web).executing
    for: 4s
  - do: node start node-2
  - expect: vm(web).executing
    within: 15s
