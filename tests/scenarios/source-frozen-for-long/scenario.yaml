failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: freeze node-1 for=10s
  - expect: vm(web).executes_on in [node-2, node-3]
    within: 8s
  - expect: node(node-1).state == Up
    within: 15s
  - hold: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    for: 5s
