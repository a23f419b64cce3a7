failsim: 2
nodes: 3
settings: {ClusSvcRegroupPruningTimeout: 1, NetworkCount: 2}
steps:
  - fault: link-cut node-1->node-2 network=2
  - expect: network(network-2).state == Partitioned and network(network-1).state == Up
    within: 15s
  - hold: node(node-1).state == Up and node(node-2).state == Up
    for: 3s
  - heal: all
  - expect: network(network-2).state == Up
    within: 15s
