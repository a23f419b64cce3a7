failsim: 2
nodes: 3
settings: {MaximumParallelMigrations: 1}
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-1}
  log: {memory: 16MiB, owner: node-1}
  mail: {memory: 16MiB, owner: node-1}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - do: migrate db --to node-3
  - do: migrate log --to node-3
  - do: migrate mail --to node-3
  - do: migrate cancel db
  - expect: migration(db).result == Cancelled and migration(db).state == NoMigration
  - do: job request-state-change job(log) Terminate
  - expect: answer.return_value == 0 and answer.job_state == Terminated
  - do: job request-state-change job(mail) Kill
  - expect: answer.return_value == 0 and answer.job_state == Killed
  - expect: vm(web).executes_on == node-2
    within: 30s
  - hold: vm(db).executes_on == node-1 and vm(log).executes_on == node-1 and vm(mail).executes_on == node-1
    for: 2s
