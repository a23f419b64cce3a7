failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB, start: false}
steps:
  - do: property set volume/Volume1 Speed 1
  - do: property set vm/db BootTime 2000
  - do: vm save web
  - do: vm start db
  - do: node kill node-1
  - expect: task(3).result == UnexpectedError and vm(db).owner != node-1
    within: 10s
  - hold: vm(db).state == TurningOn
    for: 2s
  - expect: task(4).result == Success and vm(web).state == Running
    within: 15s
