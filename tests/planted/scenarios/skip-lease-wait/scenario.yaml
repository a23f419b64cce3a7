failsim: 2
seed: 201641682864111
nodes: 4
leader: node-4
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 1MiB, owner: node-2, dirty-rate: 512KiB/s, working-set: 1MiB, pattern: hot-set, fill: zero}
recovery: 0s
virtual-only: true
plant: skip-lease-wait
steps:
  - at: 8s
    fault: link-cut node-1->all class=heartbeat for=1s
    label: silent-3
  - at: 8s
    do: migrate vm-1 --to node-1
    answer: any
  - at: 9s
    do: migrate vm-1 --to node-1
    answer: any
