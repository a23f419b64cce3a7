failsim: 2
nodes: 3
leader: node-3
settings: {ClusSvcRegroupPruningTimeout: 1, NetworkCount: 2}
vms:
  web: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s}
steps:
  - fault: isolate node-1 network=1
  - fault: isolate node-2 network=2
  - expect: node(node-2).state == Down and vm(web).executes_on in [node-1, node-3]
    within: 15s
