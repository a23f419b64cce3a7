failsim: 2
nodes: 3
settings: {MaximumParallelMigrations: 2}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - do: migrate db --to node-1 --bandwidth 8MiB/s
  - expect: vm(web).executes_on == node-2 and vm(db).executes_on == node-1
    within: 20s
  - expect: migration(web).digest == Match and migration(db).digest == Match
    within: 5s
  - expect: vm(web).boot == 1 and vm(db).boot == 1
