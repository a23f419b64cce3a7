failsim: 2
nodes: 70
virtual-only: true
vms:
  web: {memory: 64MiB, modelled: true, owner: node-40}
steps:
  - fault: kill leader for=3s
  - hold: node(node-40).state != Down and vm(web).owner == node-40
    for: 5s
  - fault: freeze leader for=3s
  - hold: node(node-40).state != Down and vm(web).owner == node-40
    for: 5s
  - expect: count(node(*).quorum) > 0 and vm(web).executing
