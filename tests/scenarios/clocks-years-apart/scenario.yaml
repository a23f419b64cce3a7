failsim: 2
nodes: 3
virtual-only: true
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s}
steps:
  - fault: clock-jump node-1 by=365d
  - fault: clock-jump node-2 by=-365d
  - fault: power-off all for=1s
  - expect: vm(web).boot == 2 and vm(web).state == Running and node(node-3).state == Up
    within: 15s
  - do: migrate web --to node-3
  - expect: migration(web).result == Success
    within: 15s
  - do: node kill node-3
  - expect: vm(web).executes_on in [node-1, node-2]
    within: 15s
