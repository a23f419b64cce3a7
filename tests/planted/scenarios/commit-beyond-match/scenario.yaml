failsim: 2
seed: 67864774825837
nodes: 7
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
writers: 2
recovery: 0s
virtual-only: true
plant: commit-beyond-match
steps:
  - at: 6s
    fault: isolate node-1 for=1s
  - at: 7400ms
    do: vm create vm-2
    answer: any
