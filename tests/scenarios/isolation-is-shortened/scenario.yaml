failsim: 2
nodes: 5
leader: node-1
settings: {ResiliencyDefaultPeriod: 30}
vms:
  web: {memory: 64MiB, owner: node-5, dirty-rate: 1MiB/s}
steps:
  - pause: 2s
  - fault: isolate node-5 for=60s
  - pause: 3s
  - do: property set cluster ResiliencyDefaultPeriod 0
  - do: node kill node-1
  - hold: vm(web).owner == node-5
    for: 15s
  - expect: vm(web).owner != node-5 and vm(web).executing
    within: 60s
