failsim: 2
seed: 166164655737725
nodes: 1
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-2: {dirty-rate: 32MiB/s, working-set: 256MiB, pattern: sequential, fill: zero, modelled: true}
virtual-only: true
steps:
  - at: 0s
    do: property set volume/Volume1 Speed 1
    answer: any
  - at: 3s
    do: vm save vm-2
    answer: any
  - at: 4s
    do: time advance 31m
    answer: any
  - at: 6s
    do: group online vm-2
    answer: any
