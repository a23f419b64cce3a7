failsim: 2
nodes: 4
vms:
  web: {memory: 64MiB, owner: node-4, dirty-rate: 1MiB/s}
steps:
  - do: property set cluster QuarantineThreshold 3
  - do: node kill node-4
  - pause: 3s
  - do: node start node-4
  - expect: node(node-4).state == Up
    within: 10s
  - do: node kill node-4
  - pause: 3s
  - do: node start node-4
  - expect: node(node-4).state == Up
    within: 10s
  - do: node kill node-4
  - pause: 3s
  - do: node start node-4 --no-wait
  - hold: node(node-4).state == Down
    for: 10s
  - expect: property(node/node-4/StatusInformation).value == 2
  - do: node clear-quarantine node-4
  - expect: node(node-4).state == Up
    within: 10s
