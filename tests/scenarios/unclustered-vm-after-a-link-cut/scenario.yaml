failsim: 2
nodes: 3
leader: node-3
vms:
  local: {memory: 16MiB, modelled: true, owner: node-1}
steps:
  - do: vm set local --clustered off
  - fault: isolate node-1
    label: cut
  - expect: node(node-1).state == Down
    within: 30s
  - do: vm set local --clustered on
    refused: ERROR_NODE_NOT_AVAILABLE
  - hold: vm(local).executing and vm(local).owner == node-1
    for: 2s
  - heal: cut
  - expect: node(node-1).state == Up and vm(local).state == Running and vm(local).executing and vm(local).boot == 1
    within: 30s
