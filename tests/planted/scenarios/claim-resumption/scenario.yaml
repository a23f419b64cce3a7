failsim: 2
nodes: 3
plant: claim-resumption
vms:
  web: {memory: 8MiB, modelled: true, owner: node-1, Priority: 0}
steps:
  - pause: 1s
  - do: node kill node-1
  - pause: 5s
