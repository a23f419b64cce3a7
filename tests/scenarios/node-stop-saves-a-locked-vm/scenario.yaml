failsim: 2
nodes: 3
leader: node-3
vms:
  db: {memory: 16MiB, dirty-rate: 1MiB/s, working-set: 4MiB, owner: node-1}
steps:
  - do: property set group/db LockedFromMoving 1
  - do: vm pause db
  - expect: vm(db).state == Paused
    within: 10s
  - do: node stop node-1
  - expect: vm(db).executes_on == node-2 and vm(db).boot == 1
    within: 20s
