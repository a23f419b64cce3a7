failsim: 2
seed: 155512836223282
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..16ms, rate: 291MiB/s}
vms:
  vm-1: {memory: 1MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 1MiB}
  vm-2: {memory: 1MiB, dirty-rate: 224KiB/s, working-set: 256KiB, pattern: hot-set}
  vm-3: {memory: 512MiB, dirty-rate: 64MiB/s, working-set: 128MiB, modelled: true}
recovery: 0s
virtual-only: true
plant: inherit-ownership
steps:
  - at: 0s
    do: migrate vm-2 --to node-3
    answer: any
  - at: 1500ms
    do: migrate vm-3 --to node-2
    answer: any
  - at: 4s
    do: vm pause vm-2
    answer: any
  - at: 4900ms
    do: migrate vm-3 --to node-3
    answer: any
reactions:
  - when: migration(vm-3).state == Move
    fault: power-off source(vm-3) evidence=silent for=5ms survivable
