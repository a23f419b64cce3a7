failsim: 2
nodes: 3
vms:
  vm-1: {memory: 1MiB, owner: node-1}
recovery: 0s
virtual-only: true
plant: count-unacknowledged
steps:
  - do: migrate vm-1 --to node-2
  - expect: vm(vm-1).owner == node-2
    within: 5s
