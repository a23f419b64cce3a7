failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set node/node-2 ConfigurationVersionMaximum 8
  - fault: kill node-1 for=30s
  - expect: vm(web).executes_on == node-3
    within: 10s
recovery: 60s
