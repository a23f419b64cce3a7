failsim: 2
seed: 13
nodes: 3
leader: node-1
settings: {SameSubnetDelay: 1000, SameSubnetThreshold: 10}
writers: 3
recovery: 0s
virtual-only: true
plant: read-without-proof
steps:
  - at: 0s
    fault: link-delay all->node-1 min=250ms max=250ms for=14s
  - at: 1s
    fault: link-delay all->node-1 min=250ms max=250ms for=13s
  - at: 2s
    fault: link-delay all->node-1 min=250ms max=250ms for=12s
  - at: 3s
    fault: link-delay all->node-1 min=250ms max=250ms for=11s
  - at: 4s
    fault: link-delay all->node-1 min=250ms max=250ms for=10s
  - at: 5s
    fault: link-delay all->node-1 min=250ms max=250ms for=9s
  - at: 6s
    fault: link-delay all->node-1 min=250ms max=250ms for=8s
  - at: 7s
    fault: link-delay all->node-1 min=250ms max=250ms for=7s
  - at: 10s
    fault: link-cut node-1->all for=4s
  - at: 15s
    heal: all
