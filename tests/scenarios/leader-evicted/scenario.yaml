failsim: 2
nodes: 1
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: node evict node-1
    refused: ERROR_INVALID_STATE
  - do: property set node/node-1 NodeWeight 0
    refused: ERROR_INVALID_STATE
  - do: node add node-2
  - do: node add node-2
    refused: ERROR_CLUSTER_NODE_EXISTS
  - expect: property(node/node-2/DynamicWeight).value == 1
    within: 15s
  - do: node pause node-1 --drain
  - expect: task(last).result == Success
    within: 15s
  - do: node evict node-1
  - expect: cluster.leader == node-2 and not node(node-1).running
    within: 15s
  - hold: vm(web).owner == node-2 and vm(web).boot == 1
    for: 4s
