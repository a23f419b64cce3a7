failsim: 2
nodes: 4
leader: node-1
vms:
  web: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB, owner: node-1}
steps:
  - do: property set group/web PreferredOwners node-4;node-1
  - do: node evict node-4
  - expect: property(group/web/PreferredOwners).value == node-1
    within: 10s
  - do: property set node/node-3 NodeWeight 0
  - expect: property(node/node-3/DynamicWeight).value == 0
