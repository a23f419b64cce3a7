failsim: 2
nodes: 3
plant: overlook-lost-host
vms:
  web: {memory: 8MiB, modelled: true, owner: node-1}
steps:
  - pause: 1s
  - fault: kill node-1 for=3s
  - pause: 5s
