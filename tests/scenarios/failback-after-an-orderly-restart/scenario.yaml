failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB, owner: node-2}
  lab: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB, owner: node-1}
steps:
  - do: property set group/web PreferredOwners node-2
  - do: property set group/web AutoFailbackType 1
  - do: property set group/lab Priority 0
  - do: node stop node-2
  - expect: vm(web).executes_on == node-3
    within: 10s
  - do: node start node-2
  - expect: vm(web).executes_on == node-2 and vm(web).boot == 1 and migration(web).result == Success
    within: 20s
  - do: node kill node-1
  - expect: vm(lab).owner != node-1
    within: 10s
  - hold: vm(lab).state == TurnedOff
    for: 2s
