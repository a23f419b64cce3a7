failsim: 2
nodes: 70
virtual-only: true
vms:
  web: {memory: 64MiB, modelled: true, owner: node-67}
  db: {memory: 64MiB, modelled: true, owner: node-72}
steps:
  - do: migrate db --to node-68
  - expect: task(last).complete and vm(db).owner == node-68
    within: 10s
  - fault: freeze node-64,node-67,node-68 for=10s
  - expect: node(node-64).state == Down and node(node-67).state == Down and node(node-68).state == Down
    within: 3s
  - expect: vm(web).owner != node-67 and vm(web).executing and vm(db).owner != node-68 and vm(db).executing
    within: 5s
  - hold: node(node-63).state == Up and node(node-69).state == Up
    for: 2s
  - expect: node(node-67).state == Up
    within: 12s
