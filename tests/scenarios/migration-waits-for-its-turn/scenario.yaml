failsim: 2
nodes: 3
settings: {MaximumParallelMigrations: 1}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  log: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - do: migrate db --to node-3
  - expect: migration(db).job_state == New and migration(db).state == NoMigration
  - expect: property(group/db/StatusInformation).value == 4 and property(group/web/StatusInformation).value == 0
  - do: migrate log --to node-1
  - expect: migration(log).job_state == New
  - do: migrate db --to node-2
    refused: ERROR_BUSY
  - do: job request-state-change job(db) Start
  - expect: answer.return_value == 32774
  - expect: vm(web).executes_on == node-2 and vm(db).executes_on == node-3 and vm(log).executes_on == node-1
    within: 30s
  - expect: property(group/db/StatusInformation).value == 0
