failsim: 2
nodes: 3
leader: node-1
node-memory: 100MiB
vms:
  web: {memory: 45MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  mail: {memory: 45MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster AutoBalancerMode 0
  - do: node kill node-3
  - do: node start node-3
  - hold: vm(web).executes_on == node-1 and vm(mail).executes_on == node-1
    for: 10s
  - do: property set cluster AutoBalancerMode 1
  - do: node kill node-3
  - expect: node(node-3).state == Down
    within: 10s
  - do: node start node-3
  - expect: vm(mail).executes_on != node-1 and vm(mail).boot == 1
    within: 30s
  - hold: vm(web).executes_on == node-1
    for: 5s
