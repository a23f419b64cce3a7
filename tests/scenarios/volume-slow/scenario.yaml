failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: volume-slow min=50ms max=100ms for=30s
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 25s
