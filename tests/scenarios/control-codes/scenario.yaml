failsim: 2
nodes: 3
settings: {MaximumParallelMigrations: 1}
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  off: {memory: 16MiB, owner: node-1, start: false}
steps:
  - do: vm control web CANCEL_MIGRATION
  - expect: answer.return_value == 5023
  - do: vm control off START_MIGRATION --to node-2
  - expect: answer.return_value == 5023
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - do: vm control web START_MIGRATION --to node-3
  - expect: answer.return_value == 170 and migration(web).reason == E_BUSY
  - do: vm control db START_MIGRATION --to node-2
  - expect: answer.return_value == 997 and migration(db).job_state == New
  - do: vm control db CANCEL_MIGRATION
  - expect: answer.return_value == 5023
  - when: migration(web).state == DataTransfer
    do: vm control web CANCEL_MIGRATION
  - expect: answer.return_value == 0 and migration(web).state == Canceled and migration(web).reason == S_OK
  - expect: vm(db).executes_on == node-2
    within: 20s
  - do: vm control web START_MIGRATION --to node-3
  - expect: answer.return_value == 0
  - expect: vm(web).executes_on == node-3
    within: 20s
