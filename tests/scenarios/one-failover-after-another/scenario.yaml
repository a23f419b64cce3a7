failsim: 2
nodes: 5
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill owner(web) for=60s
  - expect: vm(web).executing and vm(web).boot == 2
    within: 10s
  - fault: kill owner(web) for=60s
  - expect: vm(web).executing and vm(web).boot == 3
    within: 10s
