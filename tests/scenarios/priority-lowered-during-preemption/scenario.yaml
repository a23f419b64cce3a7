failsim: 2
seed: 90389714068725
nodes: 3
node-memory: 1544MiB
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 512KiB, dirty-rate: 0B/s, working-set: 128KiB, fill: zero, owner: node-2}
  vm-2: {memory: 512KiB, dirty-rate: 32KiB/s, working-set: 128KiB, pattern: hot-set}
  vm-3: {memory: 384MiB, dirty-rate: 96MiB/s, working-set: 192MiB, pattern: sequential, fill: zero, modelled: true}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: property set group/vm-3 Priority 1000
    answer: any
  - at: 0s
    do: property set cluster RootMemoryReserved 1533
    answer: any
  - at: 1s
    fault: kill node-2 for=5s
  - at: 1400ms
    fault: kill owner(vm-1) for=6s
  - at: 4s
    do: property set group/vm-1 Priority 0
    answer: any
  - at: 7s
    do: task cancel job(vm-1)
    answer: any
