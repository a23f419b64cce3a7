failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set web MigrationState 5
  - expect: migration(web).state == Failure
  - do: property set web MigrationState 4
  - expect: migration(web).state == Canceled
  - do: property set web MigrationState 6
    refused: ERROR_INVALID_DATA
  - do: property set web MigrationState "Data Transfer"
    refused: ERROR_INVALID_DATA
  - do: property set web MigrationState 0
  - expect: migration(web).state == NoMigration
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    do: property set web MigrationState 0
    refused: ERROR_INVALID_STATE
  - expect: vm(web).executes_on == node-2
    within: 20s
