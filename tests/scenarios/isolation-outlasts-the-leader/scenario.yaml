failsim: 2
virtual-only: true
profile: 2022
settings: {DefaultBootTime: 0, RebootTime: 0, ReportDeadComputers: 1}
nodes: 5
leader: node-1
vms:
  web: {memory: 16MiB, modelled: true, owner: node-5}
steps:
  - pause: 2s
  - fault: isolate node-5 for=270s
  - pause: 100s
  - do: node kill node-1
  - hold: vm(web).owner == node-5
    for: 155s
  - expect: vm(web).owner != node-5 and vm(web).executing
    within: 7s
