failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-3}
steps:
  - fault: kill node-3 for=10s
  - expect: vm(web).executes_on in [node-1, node-2] and vm(web).boot == 2
    within: 400ms
