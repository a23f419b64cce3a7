failsim: 2
nodes: 3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 8MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    do: job request-state-change job(web) Terminate --timeout 00000000000010.000000:00x
  - expect: answer.return_value == 32773 and answer.job_state == Running
  - do: job request-state-change job(web) Terminate --timeout ********000010.000000:000
  - expect: answer.return_value == 32773
  - expect: migration(web).state == DataTransfer
  - do: job request-state-change job(web) Terminate --timeout 00000000000010.000000:000
  - expect: answer.return_value == 0
  - expect: migration(web).state == Canceled and vm(web).executes_on == node-1
    within: 5s
