failsim: 2
nodes: 3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 64MiB/s, working-set: 16MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s --max-rounds 6
  - expect: migration(web).not_converging and migration(web).round < 5
    within: 30s
  - expect: migration(web).state == DataTransfer
  - expect: task(last).result == Success and vm(web).executes_on == node-2
    within: 30s
  - expect: migration(web).digest == Match
    within: 5s
