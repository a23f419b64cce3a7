failsim: 2
settings: {MaximumParallelMigrations: 1}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 0B/s}
  db: {memory: 16MiB, owner: node-1}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - do: migrate db --to node-2
  - do: vm turn-off db
  - expect: migration(db).job_state == Exception and vm(db).owner == node-1
    within: 20s
  - expect: property(vm/db/MigrationState).value == 0
