failsim: 2
nodes: 3
plant: date-outage-late
settings: {SameSubnetThreshold: 12}
vms:
  web: {memory: 8MiB, modelled: true, owner: node-1}
steps:
  - at: 1s
    fault: power-off node-1 for=6s
  - pause: 15s
