failsim: 2
nodes: 3
leader: node-3
left-broken: [node-1]
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut node-1<->node-2,node-3 class=control for=4s
  - fault: link-cut node-2<->node-3 class=control for=4s
  - fault: kill node-1 evidence=silent for=1s
  - at: 2s
    fault: freeze node-1
  - expect: vm(web).executes_on in [node-2, node-3] and node(node-1).state == Down
    within: 15s
