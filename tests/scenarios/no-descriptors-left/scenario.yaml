failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: no-descriptors node-1 for=120s
    label: exhausted
  - hold: node(node-1).state == Up and vm(web).executes_on == node-1
    for: 3s
  - do: migrate web --to node-2
  - expect: migration(web).state == Failure and vm(web).executes_on == node-1
    within: 45s
  - heal: exhausted
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2
    within: 20s
