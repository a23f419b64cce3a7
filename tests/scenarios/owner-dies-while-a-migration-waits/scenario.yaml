failsim: 2
nodes: 3
leader: node-3
settings: {MaximumParallelMigrations: 1}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  mail: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set group/db PreferredOwners node-2
  - do: property set group/mail PreferredOwners node-3
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - do: migrate db --to node-2
  - do: migrate mail --to node-2
  - expect: migration(db).job_state == New and migration(mail).job_state == New
  - do: node kill node-1
  - expect: vm(db).executes_on == node-2 and vm(mail).executes_on == node-2
    within: 20s
  - expect: migration(db).result == UnexpectedError and migration(mail).result == Success
    within: 5s
  - hold: vm(db).executes_on == node-2 and vm(db).boot == 2 and vm(mail).executes_on == node-2 and vm(mail).boot == 2
    for: 5s
