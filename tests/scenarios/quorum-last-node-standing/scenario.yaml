failsim: 2
nodes: 4
settings: {DynamicQuorum: 1}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: node stop node-1
  - expect: node(node-1).state == Down
    within: 15s
  - do: node stop node-2
  - expect: node(node-2).state == Down
    within: 15s
  - do: node stop node-3
  - expect: node(node-3).state == Down and vm(web).executes_on == node-4
    within: 15s
  - expect: property(node/node-4/DynamicWeight).value == 1
    within: 15s
  - hold: count(node(*).quorum) > 0 and vm(web).boot == 1
    for: 4s
