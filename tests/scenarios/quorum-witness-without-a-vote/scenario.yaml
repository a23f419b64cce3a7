failsim: 2
nodes: 3
settings: {DynamicQuorum: 1}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: quorum set --witness share
  - hold: property(cluster/WitnessDynamicWeight).value == 0
    for: 4s
  - do: node kill node-3
  - expect: property(node/node-3/DynamicWeight).value == 0
    within: 15s
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - do: node kill node-1
  - expect: vm(web).executes_on == node-2
    within: 15s
