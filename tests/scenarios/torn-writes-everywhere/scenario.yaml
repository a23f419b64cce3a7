failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster Description acknowledged
  - fault: disk-tear all for=3s
  - expect: vm(web).executing and vm(web).boot == 2
    within: 30s
  - expect: property(cluster/Description).value == acknowledged
    within: 10s
