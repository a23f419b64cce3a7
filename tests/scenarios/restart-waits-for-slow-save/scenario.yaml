failsim: 2
seed: 200666047969496
nodes: 1
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-3: {memory: 640MiB, dirty-rate: 1120MiB/s, working-set: 160MiB, pattern: sequential, modelled: true}
virtual-only: true
steps:
  - at: 0s
    do: property set volume/Volume1 Speed 4
    answer: any
  - at: 0s
    do: vm set vm-3 --clustered off
    answer: any
  - at: 17s
    do: node restart node-1 --force
    answer: any
