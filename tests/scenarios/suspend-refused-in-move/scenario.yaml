failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s --downtime-limit 2s
  - when: migration(web).state == Move
    do: job request-state-change job(web) Suspend
  - expect: answer.return_value == 32775
  - do: job request-state-change job(web) Service
  - expect: answer.return_value == 32775
  - expect: migration(web).job_state == Completed and vm(web).executes_on == node-2
    within: 20s
