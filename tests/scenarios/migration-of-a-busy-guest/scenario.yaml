failsim: 2
nodes: 3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 16MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s --max-rounds 3
  - expect: migration(web).state == Move
    within: 30s
  - expect: task(last).result == Success and vm(web).executes_on == node-2
    within: 10s
  - expect: migration(web).round >= 3 and migration(web).digest == Match
    within: 5s
