failsim: 2
nodes: 4
steps:
  - do: property set cluster QuarantineThreshold 1
  - do: property set cluster QuarantineDuration 3600
  - do: node stop node-3
  - expect: node(node-3).state == Down
    within: 10s
  - do: node start node-3
  - expect: node(node-3).state == Up
    within: 10s
  - do: node kill node-4
  - pause: 3s
  - do: node start node-4 --no-wait
  - hold: node(node-4).state == Down
    for: 5s
  - do: time advance 1h
  - expect: node(node-4).state == Up
    within: 10s
