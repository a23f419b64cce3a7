failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate cancel web
    refused: ERROR_INVALID_STATE
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 10s
  - do: migrate cancel web
    refused: ERROR_INVALID_STATE
  - expect: migration(web).state == NoMigration
