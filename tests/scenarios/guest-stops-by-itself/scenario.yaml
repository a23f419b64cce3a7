failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: guest-crash web
  - expect: vm(web).executing and vm(web).boot == 2
    within: 10s
