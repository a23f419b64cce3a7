failsim: 2
nodes: 3
virtual-only: true
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: clock-strobe node-1 by=200s every=500ms for=10s
  - fault: clock-strobe node-2 by=-200s every=300ms for=10s
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2 and task(last).result == Success
    within: 10s
  - hold: vm(web).executes_on == node-2 and node(node-1).state == Up and node(node-2).state == Up
    for: 10s
