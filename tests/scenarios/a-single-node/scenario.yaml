failsim: 2
nodes: 1
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-1
  - do: node kill node-1
  - do: node start node-1
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 2
    within: 10s
