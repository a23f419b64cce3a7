failsim: 2
nodes: 5
leader: node-1
settings: {ClusSvcRegroupPruningTimeout: 1}
vms:
  web: {memory: 16MiB, owner: node-5, dirty-rate: 1MiB/s}
steps:
  - fault: link-cut node-1<->node-4,node-5
  - expect: node(node-1).state == Down and vm(web).executes_on == node-5
    within: 15s
  - expect: vm(web).boot == 1 and node(node-4).state == Up
    within: 15s
