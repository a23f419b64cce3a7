failsim: 2
nodes: 3
leader: node-3
node-memory: 128MiB
vms:
  first: {memory: 96MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  last: {memory: 96MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
  equal: {memory: 96MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set group/last Priority 1000
  - do: node kill node-1
  - expect: vm(first).executes_on == node-2 and vm(last).state == Saved
    within: 20s
  - expect: vm(equal).executes_on == node-3 and vm(equal).boot == 1
  - do: node start node-1
  - expect: vm(last).executes_on == node-1 and vm(last).boot == 1
    within: 20s
