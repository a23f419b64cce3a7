failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s}
steps:
  - pause: 2s
  - fault: power-off node-3 for=8s
  - hold: vm(web).executing and vm(db).executing
    for: 10s
  - expect: vm(web).boot == 1 and vm(db).boot == 1
