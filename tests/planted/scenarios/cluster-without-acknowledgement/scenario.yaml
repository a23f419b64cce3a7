failsim: 2
nodes: 3
plant: cluster-without-acknowledgement
vms:
  local: {memory: 16MiB, owner: node-1}
steps:
  - do: vm set local --clustered off
  - do: vm set local --clustered on
