failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster Description acknowledged
  - fault: power-off all for=5s
  - expect: vm(web).executing
    within: 30s
  - expect: property(cluster/Description).value == acknowledged
