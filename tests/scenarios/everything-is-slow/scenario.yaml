failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-slow all min=20ms max=80ms for=40s
  - fault: link-delay all->all min=5ms max=25ms for=40s
  - fault: volume-slow min=20ms max=60ms for=40s
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 30s
  - hold: node(node-1).state == Up and node(node-2).state == Up and node(node-3).state == Up
    for: 5s
  - expect: vm(web).boot == 1
