failsim: 2
settings: {MaximumParallelMigrations: 1}
vms:
  web: {memory: 16MiB, owner: node-1}
  db: {memory: 16MiB, owner: node-1}
steps:
  - do: migrate web --to node-2 --bandwidth 1MiB/s
  - when: migration(web).state == DataTransfer
    do: job request-state-change job(web) Suspend
  - when: migration(web).job_state == Suspended
    do: migrate db --to node-2
  - do: group offline db
  - expect: group(db).state == Offline and migration(db).job_state == Terminated
    within: 20s
  - do: group offline web
  - expect: group(web).state == Offline and migration(web).state == Canceled
    within: 20s
