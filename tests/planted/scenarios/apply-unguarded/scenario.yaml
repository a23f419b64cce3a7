failsim: 2
seed: 248885145743295
nodes: 5
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..19ms}
vms:
  vm-1: {memory: 1536KiB, owner: node-1, dirty-rate: 192KiB/s, working-set: 768KiB, pattern: sequential, fill: zero}
recovery: 0s
virtual-only: true
plant: apply-unguarded
steps:
  - at: 14400ms
    do: migrate vm-1 --to node-5
    answer: any
  - at: 14430ms
    do: migrate cancel vm-1
    answer: any
  - at: 14700ms
    do: migrate cancel vm-1
    answer: any
