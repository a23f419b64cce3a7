failsim: 2
nodes: 3
leader: node-3
settings: {SameSubnetThreshold: 10}  # The held link must not look like a failure.
vms:
  web: {memory: 32MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-1 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: link-hold node-3->node-2 for=1500ms
  - do: job request-state-change job(web) Suspend
  - expect: answer.return_value == 0 and answer.job_state == Running
  - do: job request-state-change job(web) Start
  - expect: answer.return_value == 0 and answer.job_state == Running
  - expect: migration(web).job_state == Completed and vm(web).executes_on == node-1
    within: 30s
