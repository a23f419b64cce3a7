failsim: 2
nodes: 5
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-replace node-2 evidence=silent for=15s
  - expect: node(node-2).state == Down and node(node-2).running
    within: 5s
  - expect: vm(db).executing
    within: 5s
  - do: migrate web --to node-2
    refused: ERROR_NODE_NOT_AVAILABLE
  - fault: kill node-1 evidence=silent for=5s
  - hold: vm(web).owner != node-2 and node(node-2).state == Down
    for: 5s
  - expect: vm(web).executes_on in [node-3, node-4, node-5]
    within: 5s
  - expect: node(node-2).state == Up
    within: 20s
