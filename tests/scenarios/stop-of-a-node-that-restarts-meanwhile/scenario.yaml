failsim: 2
seed: 234854002318000
nodes: 2
profile: 2012R2
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
virtual-only: true
steps:
  - at: 4800ms
    fault: link-cut node-2->node-1 for=1s
  - at: 6s
    fault: service-crash node-1 evidence=silent for=5ms
  - expect: cluster.quorum and event(node-resumed).occurred
    within: 5s
  - hold: cluster.quorum and node(node-1).running
    for: 5s
reactions:
  - when: node(node-1).role == Leader
    fault: link-cut all->node-2 for=4773ms
  - when: node(node-1).role == Leader
    times: 1
    do: node stop node-1
    refused: ERROR_INVALID_STATE
