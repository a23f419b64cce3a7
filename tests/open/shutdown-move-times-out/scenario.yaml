failsim: 2
seed: 102267916882185
nodes: 2
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 1536KiB/s, working-set: 1536KiB, pattern: sequential}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: property set vm/vm-1 ShutdownTime 2257
    answer: any
  - at: 0s
    do: property set vm/vm-1 ShutdownTimeout 1952
    answer: any
  - at: 0s
    do: migrate vm-1 --type shutdown
    answer: any
  - pause: 10s
