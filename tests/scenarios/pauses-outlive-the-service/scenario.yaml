failsim: 2
seed: 14740051681575
nodes: 2
settings: {GuestWaitThreshold: 500, SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 1MiB, dirty-rate: 128KiB/s, working-set: 1MiB, pattern: hot-set}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: vm set vm-1 --clustered off
    answer: any
  - at: 1s
    fault: stutter node-1 for=5586ms
  - at: 5s
    fault: kill node-2 evidence=silent for=3354ms
  - at: 8s
    fault: reboot-slow node-2 by=3168ms for=500ms
  - at: 11s
    do: node stop node-1 --service
    answer: any
  - at: 11300ms
    do: node start node-1
    answer: any
  - at: 16s
    fault: link-cut node-2->node-1 for=5ms
  - pause: 5s
