failsim: 2
nodes: 3
plant: force-in-old-epoch
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: node start node-1 --force-quorum
