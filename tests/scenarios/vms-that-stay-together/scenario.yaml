failsim: 2
nodes: 3
vms:
  a: {memory: 16MiB, owner: node-1}
  b: {memory: 16MiB, owner: node-1}
  c: {memory: 16MiB, owner: node-1}
steps:
  - do: property set group/a SameNodeRules shop
  - do: property set group/b SameNodeRules shop
  - do: property set group/c SameNodeRules shop
  - do: migrate a --to node-2
  - expect: vm(a).owner == node-2 and vm(b).owner == node-2 and vm(c).owner == node-2
    within: 20s
  - hold: vm(a).owner == node-2 and vm(b).owner == node-2 and vm(c).owner == node-2
    for: 3s
  - expect: vm(a).boot == 1 and vm(b).boot == 1 and vm(c).boot == 1
