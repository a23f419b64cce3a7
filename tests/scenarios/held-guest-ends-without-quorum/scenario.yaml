failsim: 2
seed: 134371861556313
nodes: 2
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-2: {memory: 384MiB, dirty-rate: 192MiB/s, working-set: 192MiB, pattern: hot-set, modelled: true, owner: node-2}
recovery: 0s
virtual-only: true
steps:
  - at: 1s
    do: volume offline Volume1
    answer: any
  - at: 3s
    fault: kill node-1 for=6222ms
  - at: 5s
    do: volume online Volume1
    answer: any
  - at: 9s
    do: vm pause vm-2
    answer: any
  - at: 10s
    do: property set cluster S2DEnabled 0
    answer: any
