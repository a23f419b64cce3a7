failsim: 2
nodes: 4
leader: node-1
settings: {ResiliencyDefaultPeriod: 20}
vms:
  web: {memory: 64MiB, owner: node-4, dirty-rate: 1MiB/s}
steps:
  - pause: 2s
  - fault: isolate node-4 for=60s
  - hold: vm(web).owner == node-4
    for: 15s
  - expect: vm(web).owner != node-4 and vm(web).executing
    within: 20s
  - expect: property(node/node-4/StatusInformation).value == 0
