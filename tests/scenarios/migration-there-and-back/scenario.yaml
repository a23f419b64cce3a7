failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-3
  - expect: task(last).result == Success and vm(web).executes_on == node-3
    within: 10s
  - do: migrate web --to node-1
  - expect: task(last).result == Success and vm(web).executes_on == node-1
    within: 10s
  - expect: vm(web).boot == 1 and migration(web).digest == Match
    within: 5s
