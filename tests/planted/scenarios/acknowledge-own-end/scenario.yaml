failsim: 2
seed: 219943722060408
nodes: 5
settings: {LogElectionTimeout: 1500, SameSubnetDelay: 250, SameSubnetThreshold: 3}
recovery: 0s
virtual-only: true
plant: acknowledge-own-end
steps:
  - at: 3s
    fault: isolate node-1 for=2s
  - at: 5s
    fault: link-cut node-2,node-3,node-4<->node-1,node-5 for=2s
  - at: 5s
    do: vm create vm-1
    answer: any
  - at: 9s
    do: migrate cancel vm-1
    answer: any
