failsim: 2
seed: 280800327474326
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 6}
vms:
  vm-1: {memory: 512KiB, dirty-rate: 1MiB/s, working-set: 128KiB, pattern: hot-set, owner: node-2}
  vm-2: {memory: 512MiB, dirty-rate: 128MiB/s, working-set: 256MiB, modelled: true}
writers: 2
recovery: 0s
virtual-only: true
plant: forget-replies
steps:
  - at: 4s
    fault: disk-replace node-3 for=5505ms
  - at: 4s
    fault: isolate node-2 for=4899ms
  - at: 8s
    fault: disk-slow node-2 min=395ms max=585ms for=4824ms
  - at: 9900ms
    fault: kill node-1 for=1482ms
  - at: 12s
    do: property set vm/vm-1 MigrationState 6
    answer: any
