failsim: 2
nodes: 3
node-memory: 128MiB
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  big: {memory: 96MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2
  - expect: migration(web).result == OutOfMemoryError
    within: 5s
  - do: vm turn-off big
  - expect: vm(big).state == TurnedOff
    within: 2s
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2
    within: 10s
  - do: property set group/big PossibleOwners node-2
  - do: vm start big
    refused: ERROR_NO_SYSTEM_RESOURCES
