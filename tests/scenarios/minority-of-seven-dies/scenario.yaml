failsim: 2
nodes: 7
vms:
  a: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  b: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
  c: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill node-1,node-2,node-3 for=60s
  - expect: vm(a).executing and vm(b).executing and vm(c).executing
    within: 15s
  - expect: not (vm(a).owner in [node-1, node-2, node-3])
