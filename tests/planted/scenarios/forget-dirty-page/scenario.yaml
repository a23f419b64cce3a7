failsim: 2
seed: 61731890879508
nodes: 4
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
disk: {sync: 100us..5ms}
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 192KiB/s, working-set: 384KiB, pattern: sequential, fill: zero}
recovery: 0s
virtual-only: true
plant: forget-dirty-page
steps:
  - at: 6009ms
    do: migrate vm-1 --bandwidth 1024KiB/s --to node-4
    answer: any
  - at: 8s
    do: migrate vm-4 --to node-2
    answer: any
