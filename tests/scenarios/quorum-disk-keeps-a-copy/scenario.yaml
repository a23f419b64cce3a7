failsim: 2
nodes: 2
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: quorum set --witness disk
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - do: node kill node-2
  - expect: node(node-2).state == Down
    within: 15s
  - do: property set cluster Description newer
  - do: node kill node-1
  - do: node start node-2
  - expect: vm(web).executes_on == node-2 and property(cluster/Description).value == newer
    within: 15s
