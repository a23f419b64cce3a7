failsim: 2
seed: 231709706414107
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-2: {memory: 128MiB, owner: node-1, dirty-rate: 28MiB/s, working-set: 32MiB, pattern: hot-set, modelled: true}
recovery: 0s
virtual-only: true
plant: reuse-epoch
steps:
  - at: 6s
    fault: power-off node-1 for=5ms survivable
  - at: 8s
    do: migrate vm-1 --to node-3
    answer: any
