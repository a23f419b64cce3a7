failsim: 2
nodes: 3
vms:
  a: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  b: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
  c: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill node-1,node-3 for=5s
  - fault: kill node-2 for=7s
  - expect: vm(a).executes_on == node-1 and vm(b).executes_on == node-2 and vm(c).executes_on == node-3
    within: 30s
