failsim: 2
nodes: 3
leader: node-3
vms:
  db: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB, owner: node-2}
steps:
  - do: property set group/db PossibleOwners node-2
  - fault: kill node-2 evidence=silent
    label: outage
  - expect: vm(db).state == TurnedOff and group(db).state == Offline
    within: 10s
  - do: group online db
    refused: any
  - heal: outage
  - expect: vm(db).executes_on == node-2
    within: 20s
