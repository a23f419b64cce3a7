failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: guest-fail node-2 step=prepare
  - do: migrate web --to node-2
  - expect: migration(web).state == Failure and migration(web).reason == E_FAIL
    within: 5s
  - hold: migration(web).state == Failure and vm(web).executes_on == node-1
    for: 20s
  - do: property set web MigrationState 0
  - expect: migration(web).state == NoMigration
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2 and migration(web).state == NoMigration
    within: 10s
