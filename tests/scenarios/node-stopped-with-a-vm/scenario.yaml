failsim: 2
nodes: 3
leader: node-3
settings: {DrainOnShutdown: 0}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node stop node-1
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 2s
  - do: node start node-1
  - expect: node(node-1).state == Up
    within: 5s
