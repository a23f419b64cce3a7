failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: service-crash node-1 evidence=silent for=1h
  - expect: vm(web).executes_on in [node-2, node-3] and node(node-1).computer == On
    within: 20s
  - heal: all
  - expect: node(node-1).state == Up
    within: 20s
