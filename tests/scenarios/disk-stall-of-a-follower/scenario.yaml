failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-stall node-2 stall=5s for=5s
  - do: property set cluster Description x
  - expect: property(cluster/Description).value == x
  - hold: node(node-2).state == Up and vm(web).executes_on == node-1
    for: 6s
