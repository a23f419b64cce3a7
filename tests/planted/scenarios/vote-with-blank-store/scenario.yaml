failsim: 2
seed: 194355987474163
nodes: 3
leader: node-1
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
writers: 3
recovery: 0s
virtual-only: true
plant: vote-with-blank-store
steps:
  - at: 500ms
    fault: isolate node-2 for=757ms
  - at: 1300ms
    fault: disk-replace node-3 evidence=silent for=1s
  - at: 1300ms
    fault: isolate node-1 for=1s
  - at: 2200ms
    do: migrate vm-3 --to node-2
    answer: any
