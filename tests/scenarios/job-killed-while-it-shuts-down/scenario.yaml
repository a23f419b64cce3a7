failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 32MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-1 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: link-hold node-2->node-3 for=400ms
  - do: job request-state-change job(web) Terminate
  - expect: answer.return_value == 0 and answer.job_state == ShuttingDown
  - do: job request-state-change job(web) Start
  - expect: answer.return_value == 32775
  - do: job request-state-change job(web) Kill
  - expect: answer.return_value == 0 and answer.job_state == Killed
  - expect: migration(web).state == Canceled and vm(web).owner == node-2
