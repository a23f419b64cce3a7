failsim: 2
seed: 155512836223282
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
writers: 1
virtual-only: true
plant: acknowledge-before-sync
steps:
  - at: 21s
    fault: disk-fail node-3 for=500ms survivable
  - at: 24s
    do: vm start vm-1
    answer: any
