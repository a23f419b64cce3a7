failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s --downtime-limit 2s  # Move lasts most of a second
  - when: migration(web).state == Move
    do: job request-state-change job(web) Terminate
  - expect: answer.return_value == 32775
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 5s
