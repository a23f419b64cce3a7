failsim: 2
nodes: 3
plant: ignore-waits
vms:
  web: {memory: 8MiB, modelled: true, owner: node-1}
steps:
  - fault: volume-stall for=20s
  - pause: 25s
