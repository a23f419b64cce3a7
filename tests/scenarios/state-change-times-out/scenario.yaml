failsim: 2
nodes: 3
# The lease outlasts the stall. Otherwise the guest would end, and its failure would race with the request.
settings: {SameSubnetThreshold: 60}
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 8MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: disk-stall all stall=8s for=8s
  - do: job request-state-change job(web) Terminate --timeout 500ms
  - expect: answer.return_value == 32772
  - expect: migration(web).state == Canceled and vm(web).executes_on == node-1
    within: 20s
