failsim: 2
seed: 139505102380515
nodes: 3
leader: node-1
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 6}
vms:
  vm-1: {memory: 1MiB, owner: node-2, dirty-rate: 128KiB/s, working-set: 1MiB, fill: zero}
writers: 3
recovery: 0s
virtual-only: true
plant: new-leader-reassigns-at-once
steps:
  - at: 0s
    fault: link-cut node-2->all class=heartbeat for=2s
  - at: 600ms
    fault: disk-stall leader for=2s
  - at: 3s
    do: migrate vm-3 --to node-1
    answer: any
