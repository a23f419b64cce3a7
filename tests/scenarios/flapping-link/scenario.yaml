failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut node-1<->node-2 for=300ms
  - pause: 1s
  - fault: link-cut node-1<->node-2 for=300ms
  - pause: 1s
  - fault: link-cut node-1<->node-2 for=300ms
  - pause: 1s
  - fault: link-cut node-1<->node-2 for=300ms
  - pause: 1s
  - hold: vm(web).executes_on == node-1 and node(node-2).state == Up
    for: 5s
