failsim: 2
nodes: 3
leader: node-3
settings: {MaximumParallelMigrations: 1}
vms:
  vm-1: {memory: 64MiB, owner: node-1}
  vm-2: {memory: 64MiB, owner: node-2}
recovery: 0s
plant: ignore-target-slot
steps:
  - do: migrate vm-1 --to node-3
  - do: migrate vm-2 --to node-3
