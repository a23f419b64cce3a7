failsim: 2
nodes: 3
leader: node-3
vms:
  db: {memory: 16MiB, owner: node-1}
  web: {memory: 16MiB, owner: node-1}
steps:
  - do: property set group/web ProviderNames db
  - do: property set group/db ProviderNames web
    refused: ERROR_CIRCULAR_DEPENDENCY
  - do: property set group/db GroupStartDelay 3000
  - pause: 3s  # The delay has passed since the first start of db.
  - do: node kill node-1
  - expect: vm(db).state == Running and vm(db).boot == 2
    within: 10s
  - hold: not vm(web).executing
    for: 2s
  - expect: vm(web).state == Running and vm(web).boot == 2
    within: 5s
  - do: vm turn-off web
  - do: vm reset db
  - do: vm start web
  - hold: not vm(web).executing
    for: 2s
  - expect: vm(web).state == Running and vm(web).boot == 3
    within: 5s
