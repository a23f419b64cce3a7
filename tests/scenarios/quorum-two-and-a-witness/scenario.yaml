failsim: 2
nodes: 2
writers: 1
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: quorum set --witness share
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - do: node kill node-1
  - expect: vm(web).executes_on == node-2
    within: 15s
  - do: node start node-1
  - expect: node(node-1).state == Up
    within: 15s
  - pause: 2s
  - do: node kill node-2
  - expect: vm(web).executes_on == node-1
    within: 15s
