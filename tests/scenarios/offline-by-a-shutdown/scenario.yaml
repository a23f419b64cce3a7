failsim: 2
nodes: 3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: property set vm/web OfflineAction 2
  - do: group offline web
  - do: node kill node-1
  - expect: vm(web).state == TurnedOff
    within: 20s
  - hold: not vm(web).executing
    for: 10s
