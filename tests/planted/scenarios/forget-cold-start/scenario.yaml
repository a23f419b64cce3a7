failsim: 2
seed: 60124006973842
nodes: 5
settings: {LogElectionTimeout: 125, SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-3: {memory: 512KiB, dirty-rate: 256KiB/s, working-set: 256KiB, pattern: sequential, fill: zero, owner: node-5}
recovery: 0s
virtual-only: true
plant: forget-cold-start
steps:
  - at: 3s
    do: node add node-6
    answer: any
  - at: 11800ms
    do: node kill node-6
    answer: any
  - at: 11800ms
    do: node start node-6 --force-quorum --no-wait
    answer: any
  - at: 12s
    fault: kill node-5 evidence=silent for=2s
  - at: 14s
    do: migrate vm-1
    answer: any
