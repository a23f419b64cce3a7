failsim: 2
seed: 155512836223282
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {loss: 2.4%, duplicate: 0.6%}
vms:
  vm-1: {memory: 1MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 1MiB}
  vm-2: {memory: 1MiB, dirty-rate: 224KiB/s, working-set: 256KiB, pattern: hot-set}
  vm-3: {memory: 512MiB, dirty-rate: 64MiB/s, working-set: 128MiB, modelled: true}
writers: 1
recovery: 0s
virtual-only: true
plant: complete-before-held
steps:
  - at: 20s
    do: migrate vm-1 --to node-3
    answer: any
  - at: 20700ms
    do: vm turn-off vm-3
    answer: any
