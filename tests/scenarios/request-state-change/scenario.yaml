failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    do: job request-state-change job(web) Start
  - expect: answer.return_value == 32775
  - do: job request-state-change job(web) Service
  - expect: answer.return_value == 32775
  - do: job request-state-change job(web) 7
  - expect: answer.return_value == 32773
  - do: job request-state-change job(web) 40000
  - expect: answer.return_value == 32773
  - do: job request-state-change job(web) Terminate --timeout 5s
  - expect: answer.return_value == 0 and answer.job_state == Terminated
  - expect: migration(web).state == Canceled and vm(web).executes_on == node-1
  - do: job request-state-change job(web) Terminate
  - expect: answer.return_value == 32775
  - do: job request-state-change 99 Terminate
    refused: ERROR_NOT_FOUND
