failsim: 2
nodes: 3
leader: node-3
node-memory: 100MiB
virtual-only: true
vms:
  sql: {memory: 95MiB, owner: node-1, modelled: true, Priority: 3000}
  small: {memory: 10MiB, owner: node-2, modelled: true, OfflineAction: 2, ShutdownTime: 2000}
  mail: {memory: 85MiB, owner: node-3, modelled: true, Priority: 3000}
steps:
  - do: node kill node-1
  - expect: event(vm-preempted, small).occurred
    within: 10s
  - do: node start node-1
  - expect: node(node-1).state == Up
  - do: node kill node-2
  - expect: vm(small).executes_on == node-3
    within: 20s
