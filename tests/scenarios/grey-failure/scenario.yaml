failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: grey node-1 for=15s
  - expect: not vm(web).executing
    within: 2s
  - do: property set cluster Description answered
  - expect: vm(web).executing
    within: 25s
