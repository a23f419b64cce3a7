failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut node-1<->volume for=4s
  - pause: 5s
  - expect: vm(web).executing
    within: 10s
