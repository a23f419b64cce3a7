failsim: 2
nodes: 3
leader: node-3
vms:
  saved: {memory: 16MiB, modelled: true, owner: node-1}
  stopped: {memory: 16MiB, modelled: true, owner: node-1}
steps:
  - do: vm set saved --clustered off --stop-action save --start-action start-if-running
  - do: vm set stopped --clustered off --stop-action shut-down --start-action nothing
  - do: node stop node-1
  - expect: vm(saved).state == Saved and vm(stopped).state == TurnedOff
    within: 10s
  - do: node start node-1
  - expect: vm(saved).state == Running and vm(saved).executing and vm(saved).boot == 1
    within: 30s
  - hold: vm(stopped).state == TurnedOff
    for: 1s
