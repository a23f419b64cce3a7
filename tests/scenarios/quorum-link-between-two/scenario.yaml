failsim: 2
nodes: 2
settings: {DynamicQuorum: 1}
vms:
  web: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s}
steps:
  - expect: cluster.leader == node-1
    within: 15s
  - do: quorum set --witness disk
  - expect: property(cluster/WitnessDynamicWeight).value == 1
    within: 15s
  - fault: link-cut node-1<->node-2 for=60s
  - expect: vm(web).executes_on == node-1
    within: 15s
  - hold: not node(node-2).quorum
    for: 4s
