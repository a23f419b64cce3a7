failsim: 2
nodes: 4
leader: node-1
settings: {ResiliencyDefaultPeriod: 60}
vms:
  web: {memory: 64MiB, owner: node-4, dirty-rate: 1MiB/s}
steps:
  - pause: 2s
  - fault: isolate node-4 for=40s
  - expect: property(node/node-4/StatusInformation).value == 1
    within: 10s
  - hold: vm(web).owner == node-4 and vm(web).boot == 1
    for: 40s
  - expect: node(node-4).state == Up and property(node/node-4/StatusInformation).value == 0
    within: 10s
