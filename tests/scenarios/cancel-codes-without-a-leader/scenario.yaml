failsim: 2
nodes: 3
leader: node-2
settings: {SameSubnetThreshold: 40}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - expect: migration(web).state == DataTransfer
    within: 5s
  - pause: 500ms
  - fault: link-cut all<->all class=control for=8s
    label: no control
  - expect: count(node(*).quorum) == 0
    within: 3s
  - do: vm control web CANCEL_MIGRATION
  - expect: answer.return_value == 997
    within: 5s
  - do: job request-state-change job(web) Terminate
    refused: ERROR_IO_PENDING
  - expect: migration(web).state == Canceled
    within: 10s
  - do: vm control web CANCEL_MIGRATION
  - expect: answer.return_value == 5023
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 1
    within: 5s
