failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  cold: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  manual: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
  off: {memory: 16MiB, owner: node-3, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set group/cold ColdStartSetting 1
  - do: property set group/manual Priority 0
  - do: property set group/off PersistentState 0
  - do: node kill node-1
  - do: node kill node-2
  - do: node kill node-3
  - do: node start node-1
  - do: node start node-2
  - do: node start node-3
  - expect: vm(web).executing
    within: 60s
  - expect: vm(cold).state == TurnedOff and vm(manual).state == TurnedOff and vm(off).state == TurnedOff
    within: 20s
