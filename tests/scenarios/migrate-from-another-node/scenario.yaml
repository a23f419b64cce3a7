failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --from node-3 --to node-2
    refused: ERROR_INVALID_PARAMETER
  - hold: vm(web).executes_on == node-1 and migration(web).state == NoMigration
    for: 2s
  - do: migrate web --from node-1 --to node-2
  - expect: vm(web).executes_on == node-2 and vm(web).boot == 1
    within: 10s
