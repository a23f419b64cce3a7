failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: link-cut node-1<->node-2 class=data for=60s
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - expect: migration(web).state == Failure
    within: 40s
  - expect: node(node-1).state == Up and node(node-2).state == Up
  - hold: vm(web).executes_on == node-1 and vm(web).boot == 1
    for: 3s
