failsim: 2
nodes: 4
recovery: 0s
plant: forget-quarantine
steps:
  - do: property set cluster QuarantineThreshold 1
  - do: node kill node-4
  - pause: 3s
  - do: node start node-4 --no-wait
  - pause: 5s
