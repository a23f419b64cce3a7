failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set group/web PossibleOwners node-2
  - do: property set group/db PossibleOwners node-2
  - do: node kill node-2
  - hold: not vm(web).executing and not vm(db).executing and vm(web).owner == node-2
    for: 10s
  - do: migrate web --to node-1
    refused: ERROR_INVALID_STATE
  - do: vm save web
    refused: VM_E_VM_NOT_RUNNING
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff
  - do: node start node-2
  - expect: vm(db).executes_on == node-2 and vm(db).boot == 2
    within: 10s
  - hold: vm(web).state == TurnedOff and not vm(web).executing
    for: 5s
