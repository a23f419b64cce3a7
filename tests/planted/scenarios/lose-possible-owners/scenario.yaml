failsim: 2
nodes: 3
leader: node-3
vms:
  vm-1: {memory: 64MiB, owner: node-1}
recovery: 0s
plant: lose-possible-owners
steps:
  - do: property set group/vm-1 PossibleOwners node-1;node-3
  - fault: kill node-1
  - expect: vm(vm-1).owner != node-1
    within: 10s
