failsim: 2
nodes: 3
leader: node-3
vms:
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set volume/Volume1 PauseTime 3000
  - expect: property(volume/Volume1/OwnerNode).value == node-1
  - do: node kill node-1
  - expect: property(volume/Volume1/State).value == 1 and not vm(db).executing
    within: 5s
  - expect: property(volume/Volume1/State).value == 2 and vm(db).executing
    within: 10s
  - expect: property(volume/Volume1/OwnerNode).value == node-2 and vm(db).boot == 1
