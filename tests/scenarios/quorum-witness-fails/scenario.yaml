failsim: 2
nodes: 2
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: quorum set --witness share
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - do: node kill share-witness
  - expect: property(cluster/WitnessDynamicWeight).value == 0
    within: 15s
  - hold: vm(web).owner == node-1 and vm(web).boot == 1
    for: 4s
  - do: node start share-witness
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
