failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node stop node-1 --force
  - do: node start node-1 --no-wait
  - do: node stop node-2 --force
  - do: node start node-2 --no-wait
  - do: node stop node-3 --force
  - do: node start node-3 --no-wait
  - expect: vm(web).executing
    within: 30s
