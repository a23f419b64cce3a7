failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2 and task(last).result == Success
    within: 10s
  - do: node stop node-1
  - do: node start node-1
  - expect: node(node-1).state == Up
    within: 5s
  - do: migrate web --to node-3
  - expect: vm(web).executes_on == node-3 and task(last).result == Success
    within: 10s
  - do: node stop node-2
  - do: node start node-2
  - expect: node(node-2).state == Up
    within: 5s
  - do: migrate web --to node-1
  - expect: vm(web).executes_on == node-1 and task(last).result == Success
    within: 10s
  - do: node stop node-3
  - do: node start node-3
  - expect: node(node-3).state == Up
    within: 5s
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 1
