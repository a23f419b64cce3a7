failsim: 2
nodes: 3
leader: node-3
settings: {ClusSvcRegroupPruningTimeout: 1}
vms:
  web: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s}
steps:
  - fault: link-cut node-1->node-2
  - expect: node(node-2).state == Down and vm(web).executes_on in [node-1, node-3]
    within: 15s
  - hold: node(node-2).state == Down and node(node-1).state == Up
    for: 5s
  - heal: all
  - expect: node(node-2).state == Up
    within: 15s
