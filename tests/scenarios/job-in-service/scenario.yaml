failsim: 2
nodes: 3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    do: job request-state-change job(web) Service
  - expect: answer.return_value == 32775
  - do: job request-state-change job(web) Suspend --timeout 5s
  - do: job request-state-change job(web) Service
  - expect: answer.return_value == 0 and answer.job_state == Service
  - do: job request-state-change job(web) Suspend
  - expect: answer.return_value == 32775
  - hold: migration(web).job_state == Service and vm(web).executes_on == node-1
    for: 5s
  - do: job request-state-change job(web) Start --timeout 5s
  - expect: answer.return_value == 0
  - expect: migration(web).job_state == Completed and migration(web).digest == Match
    within: 30s
