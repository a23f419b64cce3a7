failsim: 2
nodes: 5
leader: node-1
settings: {ClusSvcRegroupPruningTimeout: 1}
vms:
  web: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s}
steps:
  - fault: link-cut all->node-1 class=heartbeat
  - expect: node(node-1).state == Down and not node(node-1).leads
    within: 15s
  - hold: node(node-1).state == Down and vm(web).owner == node-2
    for: 4s
