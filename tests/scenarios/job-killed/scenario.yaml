failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    do: job request-state-change job(web) Kill
  - expect: answer.return_value == 0 and migration(web).job_state == Killed
  - expect: migration(web).state == Canceled and vm(web).executes_on == node-1
  - hold: vm(web).executes_on == node-1
    for: 3s
