failsim: 2
leader: node-1
settings: {ClusSvcRegroupPruningTimeout: 30, SameSubnetDelay: 250, SameSubnetThreshold: 4}
steps:
  - fault: isolate node-2
  - expect: node(node-2).state == Down
    within: 5s
  - heal: all
  - fault: freeze node-3 for=60s
  - expect: node(node-2).state == Up and node(node-3).state == Down
    within: 10s
