failsim: 2
nodes: 3
vms:
  web: {memory: 256MiB, modelled: true, owner: node-2}
  db: {memory: 256MiB, modelled: true, owner: node-2, BootTime: 1000}
steps:
  - do: property set volume/Volume1 Speed 10
  - do: group offline web
  # The request for db waits for the reset to end.
  - do: vm reset db
  - do: group offline db
  - expect: vm(web).state == Saving and vm(db).state == Saving
    within: 10s
  - fault: kill node-2 for=5s
  - expect: vm(web).owner != node-2 and vm(db).owner != node-2
    within: 10s
  - hold: group(web).state == Offline and group(db).state == Offline
    for: 8s
