failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  mail: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: volume add fast
  - do: property set volume/fast Speed 100
  - do: vm move-storage web --to fast
  - do: vm move-storage db --to fast
  - do: vm move-storage mail --to fast
    refused: ERROR_BUSY
  - do: migrate web --to node-2
    refused: ERROR_BUSY
  - hold: vm(web).executing and not task(5).complete
    for: 1s
  - do: task cancel 6
  - expect: task(6).result == Cancelled and property(db/Volume).value == Volume1
  - do: time advance 2m
  - expect: task(5).result == Success and property(web/Volume).value == fast
    within: 5s
  - do: vm move-storage db --to fast
  - do: volume offline fast
  - expect: task(7).result == DiskRelatedError
    within: 5s
  - do: volume online fast
  - do: vm move-storage db --to fast
  - do: node kill node-1
  - expect: task(10).result == UnexpectedError and property(db/Volume).value == Volume1
    within: 10s
