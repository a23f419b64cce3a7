failsim: 2
nodes: 3
leader: node-3
vms:
  vm-1: {memory: 64MiB, owner: node-1}
recovery: 0s
plant: forget-pause
steps:
  - do: node pause node-2
  - do: migrate vm-1 --to node-2
    answer: any
  - pause: 3s
