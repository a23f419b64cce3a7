failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-slow all min=80ms max=120ms for=30s
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 25s
  - expect: node(node-1).state == Up and node(node-2).state == Up and node(node-3).state == Up
