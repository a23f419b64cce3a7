failsim: 2
seed: 142200143291731
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 6}
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 4608KiB/s, working-set: 1536KiB, pattern: hot-set, fill: zero, owner: node-2}
  vm-2: {memory: 1MiB, dirty-rate: 256KiB/s, working-set: 1MiB, pattern: hot-set, start: false}
  vm-3: {memory: 1MiB, dirty-rate: 320KiB/s, working-set: 512KiB, pattern: sequential}
  vm-4: {memory: 128MiB, dirty-rate: 96MiB/s, working-set: 128MiB, pattern: sequential, fill: zero, modelled: true}
writers: 2
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: property set vm/vm-3 HeartbeatTimeout 1922
    answer: any
  - at: 0s
    do: property set vm/vm-3 CheckApplicationHealth 1
    answer: any
  - at: 0s
    do: property set group/vm-4 ProviderNames vm-3
    answer: any
  - at: 2s
    do: guest fail-application vm-3
    answer: any
  - at: 3600ms
    fault: kill node-1 evidence=silent for=5ms
  - at: 3600ms
    fault: kill node-2 evidence=silent for=5ms
  - at: 3600ms
    fault: kill node-3 evidence=silent for=2s
  - at: 8s
    do: guest shutdown vm-4
    answer: any
  - at: 12s
    do: vm start vm-4
    answer: any
  - pause: 5s
