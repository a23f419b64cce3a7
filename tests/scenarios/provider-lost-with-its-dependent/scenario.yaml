failsim: 2
nodes: 3
leader: node-3
vms:
  app: {memory: 16MiB, owner: node-1, modelled: true}
  db: {memory: 16MiB, owner: node-1, modelled: true}
steps:
  - do: property set group/app ProviderNames db
  - do: property set vm/db BootTime 3000
  - do: node kill node-1
  - expect: vm(db).state == TurningOn
    within: 10s
  - hold: vm(app).owner == node-1
    for: 1s
  - expect: vm(app).owner != node-1 and vm(db).state == Running
    within: 10s
