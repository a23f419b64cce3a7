failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --type quick
  - expect: vm(web).executes_on == node-2 and task(last).result == Success
    within: 20s
  - do: migrate web --to node-3 --type turn-off
  - expect: vm(web).executes_on == node-3 and task(last).result == Success
    within: 20s
