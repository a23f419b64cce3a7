failsim: 2
nodes: 4
steps:
  - do: property set cluster QuarantineThreshold 1
  - do: node kill node-4
  - pause: 3s
  - do: node start node-4 --no-wait
  - hold: node(node-4).state == Down
    for: 5s
  - do: node kill node-3
  - pause: 3s
  - do: node start node-3
  - expect: node(node-3).state == Up
    within: 10s
