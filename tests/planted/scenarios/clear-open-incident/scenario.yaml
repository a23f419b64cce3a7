failsim: 2
nodes: 3
plant: clear-open-incident
vms:
  web: {memory: 8MiB, modelled: true, owner: node-1, Priority: 0}
steps:
  - pause: 1s
  - fault: kill node-1 for=3s
  - pause: 5s
