failsim: 2
seed: 179320495337528
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-2: {memory: 1MiB, dirty-rate: 1536KiB/s, working-set: 256KiB, pattern: hot-set, fill: zero}
left-broken: [node-3]
virtual-only: true
plant: show-dead-vm-online
steps:
  - at: 1s
    do: migrate vm-2 --to node-3
    answer: any
  - at: 2s
    do: property set group/vm-2 PossibleOwners node-3
    answer: any
  - at: 7s
    fault: freeze node-3 for=20s
