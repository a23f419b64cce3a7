failsim: 2
seed: 260183415666331
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 1MiB, dirty-rate: 640KiB/s, working-set: 1MiB, fill: zero}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: vm set vm-1 --clustered off
    answer: any
  - at: 0s
    do: volume add logs
    answer: any
  - at: 0s
    do: node stop node-1 --service
    answer: any
  - at: 2s
    do: node start node-1
    answer: any
  - pause: 10s
