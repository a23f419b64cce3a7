failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-fail node-1 error=ENOSPC for=30s
  - do: property set cluster Description x
  - expect: not node(node-1).running
    within: 10s
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 10s
