failsim: 2
nodes: 3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    do: job request-state-change job(web) Suspend --timeout 5s
  - do: job request-state-change job(web) Terminate --timeout 5s
  - expect: answer.return_value == 0 and answer.job_state == Terminated
  - expect: migration(web).state == Canceled and migration(web).result == Cancelled and node(node-2).memory == 0
    within: 5s
  - do: job request-state-change job(web) Start
  - expect: answer.return_value == 32775
  - hold: vm(web).executes_on == node-1
    for: 3s
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2
    within: 20s
