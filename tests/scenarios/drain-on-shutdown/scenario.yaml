failsim: 2
nodes: 3
leader: node-1
vms:
  web: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node stop node-3
  - expect: vm(web).executes_on in [node-1, node-2] and vm(web).boot == 1
    within: 20s
  - do: node start node-3
  - expect: node(node-3).state == Up
    within: 20s
  - do: property set cluster DrainOnShutdown 0
  - do: migrate web --to node-3
  - expect: vm(web).executes_on == node-3
    within: 20s
  - do: node stop node-3
  - expect: vm(web).executes_on in [node-1, node-2] and vm(web).boot == 2
    within: 20s
