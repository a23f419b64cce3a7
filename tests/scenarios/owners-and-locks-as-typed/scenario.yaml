failsim: 2
vms:
  front end: {memory: 16MiB, modelled: true, PreferredOwners: [node-2, node-1], Priority: 3000}
  db: {memory: 16MiB, modelled: true, owner: node-2}
steps:
  - expect: vm('front end').owner == vm(db).owner
  - expect: property('group/front end/Priority').value > property(group/db/Priority).value
  - do: group lock db
  - expect: group(db).status has LOCKED_MODE
  - do: migrate db --to node-3
    refused: ERROR_CLUSTER_RESOURCE_LOCKED_STATUS
  - do: group unlock db
  - do: group owners db --possible 'node-1;node-2' --preferred 'node-9'
    refused: 5042
  - expect: property(group/db/PossibleOwners).value == ''
  - do: group owners db --possible 'node-1;node-2'
  - do: migrate db --to node-3
    refused: 5016
  - do: migrate db --to node-2
  - do: migrate db nobody --to node-1
    refused: ERROR_GROUP_NOT_FOUND
  - expect: not event(migration-state).occurred
  - do: failsim migrate db 'front end' --to node-1 --no-wait
  - expect: count(vm(*).executes_on == node-1) == 2 and event(21301).count == 2
    within: 10s
