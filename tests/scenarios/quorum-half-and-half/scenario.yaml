failsim: 2
nodes: 4
settings: {DynamicQuorum: 1}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - do: property set cluster LowerQuorumPriorityNodeId 1
  - expect: property(node/node-1/DynamicWeight).value == 0
    within: 15s
  - fault: isolate node-1,node-2 for=60s
  - expect: vm(web).executes_on in [node-3, node-4]
    within: 15s
  - hold: not node(node-1).quorum and not node(node-2).quorum
    for: 4s
