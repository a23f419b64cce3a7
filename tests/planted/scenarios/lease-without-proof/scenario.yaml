failsim: 2
seed: 194355987474163
nodes: 2
leader: node-1
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-3: {memory: 640MiB, owner: node-1, dirty-rate: 20MiB/s, working-set: 160MiB, modelled: true}
recovery: 0s
virtual-only: true
plant: lease-without-proof
steps:
  - at: 1s
    fault: isolate node-1 for=200ms
  - at: 7s
    fault: isolate node-1 for=5ms
