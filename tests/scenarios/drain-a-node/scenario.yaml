failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  mail: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  idle: {memory: 16MiB, owner: node-1, start: false}
steps:
  - do: node pause node-1 --drain
  - expect: property(node/node-1/NodeDrainStatus).value == 2 and node(node-1).state == Paused
    within: 20s
  - expect: vm(web).executes_on != node-1 and vm(mail).executes_on != node-1 and vm(idle).owner != node-1
  - expect: vm(web).boot == 1 and vm(mail).boot == 1
  - do: migrate web --to node-1
    refused: ERROR_CLUSTER_NODE_PAUSED
  - do: node pause node-1
    refused: ERROR_CLUSTER_NODE_PAUSED
  - do: node resume node-1
  - do: node resume node-1
    refused: ERROR_CLUSTER_NODE_NOT_PAUSED
  - do: migrate web --to node-1
  - expect: vm(web).executes_on == node-1
    within: 20s
