failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 8MiB}
steps:
  - fault: link-flap node-1<->node-2 every=400ms for=20s
    label: plug
  - do: migrate web --to node-2 --bandwidth 16MiB/s --timeout 15s
  - expect: task(last).complete
    within: 30s
  - expect: vm(web).executing
    within: 10s
  - heal: plug
  - do: migrate web --to node-3
  - expect: vm(web).executes_on == node-3 and migration(web).result == Success
    within: 20s
