failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill node-1 for=10s
  - expect: node(node-1).state == Down
    within: 1s
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 5s
