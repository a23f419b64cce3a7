failsim: 2
seed: 248885145743295
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 6}
network: {delay: 200us..19ms}
vms:
  vm-1: {memory: 1536KiB, owner: node-1, dirty-rate: 192KiB/s, working-set: 768KiB, pattern: sequential, fill: zero}
recovery: 0s
virtual-only: true
plant: drop-last-round
steps:
  - at: 2s
    do: migrate vm-1 --bandwidth 10240KiB/s --to node-3
    answer: any
  - at: 2800ms
    do: migrate cancel vm-1
    answer: any
