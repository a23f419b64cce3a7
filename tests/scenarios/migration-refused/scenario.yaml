failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  paused: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm pause paused
  - expect: vm(paused).state == Paused
    within: 5s
  - do: migrate web --to node-1
  - do: migrate web --to node-9
    refused: ERROR_CLUSTER_NODE_NOT_FOUND
  - do: migrate mail --to node-2
    refused: ERROR_GROUP_NOT_FOUND
  - do: migrate paused --to node-2
    refused: ERROR_INVALID_STATE
  - do: node kill node-2
  - expect: node(node-2).state == Down
    within: 5s
  - do: migrate web --to node-2
    refused: ERROR_NODE_NOT_AVAILABLE
  - expect: migration(web).state == NoMigration and vm(web).executes_on == node-1
