failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, modelled: true, owner: node-1}
  db: {memory: 16MiB, modelled: true, owner: node-2}
steps:
  - fault: link-hold node-1<->volume for=6s
  - expect: event(storage-silent).count == 1
    within: 5s
  - do: migrate db --to node-1
    refused: any
  - expect: event(storage-silence-ended).count == 1 and vm(web).downtime > 5s
    within: 15s
  - expect: vm(web).downtime < 7s and vm(web).owner == node-1 and vm(web).boot == 1 and vm(db).downtime == 0s
    within: 5s
