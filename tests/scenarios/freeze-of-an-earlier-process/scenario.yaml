failsim: 2
seed: 185619700578155
nodes: 2
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-2: {memory: 1536KiB, dirty-rate: 48KiB/s, working-set: 384KiB, fill: zero, start: false}
  vm-3: {memory: 1MiB, dirty-rate: 1536KiB/s, working-set: 256KiB, pattern: sequential}
recovery: 0s
virtual-only: true
steps:
  - at: 8s
    fault: terminate node-2 for=5ms
  - at: 10s
    fault: kill node-2 evidence=silent for=5ms
  - at: 12s
    do: vm pause vm-2
    answer: any
reactions:
  - when: cluster.leader == none
    fault: freeze node-2 for=2s
