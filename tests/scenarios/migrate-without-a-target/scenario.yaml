failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web
  - expect: vm(web).executes_on == node-3
    within: 20s
  - do: property set group/web PossibleOwners node-3
  - do: migrate web
    refused: ERROR_HOST_NODE_NOT_GROUP_OWNER
