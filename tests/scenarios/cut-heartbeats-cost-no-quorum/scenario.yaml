failsim: 2
seed: 77400616983167
nodes: 3
leader: node-2
profile: 2016
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 6}
vms:
  vm-1: {memory: 512KiB, dirty-rate: 224KiB/s, working-set: 256KiB, pattern: sequential, owner: node-2}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    fault: link-cut node-3->all class=heartbeat for=3678ms
  - at: 1s
    fault: link-cut leader->all for=3678ms
  - at: 5700ms
    fault: link-reset node-2->node-3 for=5ms
