failsim: 2
nodes: 3
network: {delay: 5ms..40ms, loss: 5%, duplicate: 2%}
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 60s
  - expect: migration(web).digest == Match
    within: 10s
