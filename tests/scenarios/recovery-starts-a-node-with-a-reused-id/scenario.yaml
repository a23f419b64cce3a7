failsim: 2
seed: 42916176722660
nodes: 1
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
virtual-only: true
steps:
  - at: 0s
    do: property set cluster DynamicQuorum 1
    answer: any
  - at: 1s
    do: node add spare
    answer: any
  - at: 5s
    do: node add node-3
    answer: any
  - at: 6s
    do: node evict spare
    answer: any
  - at: 6700ms
    do: node kill node-3
    answer: any
  - at: 7s
    do: node add spare
    answer: any
  - at: 9s
    do: node evict node-1
    answer: any
  - at: 10s
    do: node kill spare
    answer: any
  - at: 10s
    do: node start node-3
    answer: any
