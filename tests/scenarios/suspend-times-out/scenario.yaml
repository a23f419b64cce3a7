failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: link-hold node-3->node-1 for=400ms
  - do: job request-state-change job(web) Suspend --timeout 200ms
  - expect: answer.return_value == 32772 and answer.job_state == Running
  - expect: migration(web).job_state == Suspended
    within: 5s
  - do: job request-state-change job(web) Kill
  - expect: migration(web).job_state == Killed
