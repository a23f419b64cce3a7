failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: volume-fail for=5s
  - pause: 6s
  - expect: vm(web).executing
    within: 15s
