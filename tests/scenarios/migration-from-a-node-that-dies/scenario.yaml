failsim: 2
nodes: 3
leader: node-3
settings: {MaximumParallelMigrations: 1}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - do: migrate db --from node-1 --to node-2
  - expect: migration(db).job_state == New
  - do: node kill node-1
  - expect: vm(db).executes_on == node-3 and vm(db).boot == 2
    within: 10s
  - hold: vm(db).executes_on == node-3 and vm(db).boot == 2
    for: 10s
  - expect: task(last).complete
