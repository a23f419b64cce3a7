failsim: 2
nodes: 3
leader: node-1
plant: short-lease
steps:
  - do: vm create web --owner node-2 --start
  - pause: 5s
  - fault: isolate node-1 for=10s
  - pause: 15s
