failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-2}
  db: {memory: 16MiB, owner: node-3, OfflineAction: 0}
steps:
  - do: down --offline
  - expect: count(node(*).running) == 0
  - do: up
  - expect: count(vm(*).executing) == 2 and vm(web).owner == node-2 and vm(db).owner == node-3
    within: 20s
  - expect: event(1205).count == 0 and event(1153).count == 0 and event(1204).count == 2
