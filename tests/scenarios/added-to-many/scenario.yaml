failsim: 2
nodes: 5
steps:
  - do: node add node-6
  - expect: property(node/node-6/DynamicWeight).value == 1
    within: 15s
  - do: node kill node-6
  - pause: 3s
  - do: node start node-6
  - expect: node(node-6).state == Up
    within: 15s
  - hold: node(node-6).state == Up
    for: 4s
