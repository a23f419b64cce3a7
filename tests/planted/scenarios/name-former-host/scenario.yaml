failsim: 2
nodes: 3
plant: name-former-host
vms:
  web: {memory: 8MiB, modelled: true, owner: node-1}
steps:
  - pause: 1s
  - fault: power-off node-1 for=8s
  - pause: 10s
