failsim: 2
nodes: 5
leader: node-5
vms:
  vm-1: {memory: 64MiB, owner: node-1}
recovery: 0s
plant: lose-failover-threshold
steps:
  - do: property set group/vm-1 FailoverThreshold 1
  - fault: kill owner(vm-1)
  - expect: vm(vm-1).state == Running and vm(vm-1).boot == 2
    within: 10s
  - fault: kill owner(vm-1)
  - pause: 5s
