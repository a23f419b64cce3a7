failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-stall node-1 stall=3s for=3s
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff and not vm(web).executing
    within: 10s
