failsim: 2
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1}
  db: {memory: 16MiB, owner: node-1, start: false}
steps:
  - do: property set group/web PossibleOwners node-1
  - do: property set group/db PossibleOwners node-1
  - do: volume add fast
  - do: property set volume/fast Speed 100
  - do: vm move-storage web --to fast
  - do: vm move-storage db --to fast
  - do: node kill node-1
  - expect: task(4).result == UnexpectedError and task(5).result == UnexpectedError
    within: 15s
  - expect: property(web/Volume).value == Volume1 and property(db/Volume).value == Volume1
