failsim: 2
nodes: 3
writers: 1
compact-every: 25
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: node kill node-3
  - expect: node(node-3).state == Down
    within: 15s
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - do: node evict node-3
  - do: node add node-4
  - expect: property(node/node-4/DynamicWeight).value == 1
    within: 15s
  - expect: migration(web).result == Success
    within: 15s
  - do: migrate web --to node-4
  - expect: vm(web).executes_on == node-4
    within: 15s
  - do: node kill node-1
  - expect: node(node-1).state == Down and vm(web).executing
    within: 15s
