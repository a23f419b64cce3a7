failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: volume add small
  - do: property set volume/small Size 10250
  - do: vm move-storage web --to small
  - expect: task(last).result == Success
    within: 5s
  - do: vm move-storage db --to small
    refused: ERROR_WRITE_FAULT
  - do: vm save web
  - expect: task(last).result == DiskRelatedError and vm(web).state == Running
    within: 10s
  - expect: vm(web).executing
    within: 5s
