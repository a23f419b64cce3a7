failsim: 2
nodes: 2
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: quorum set --witness share
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - fault: freeze share-witness
  - expect: property(cluster/WitnessDynamicWeight).value == 0 and vm(web).executing
    within: 15s
  - heal: all
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
