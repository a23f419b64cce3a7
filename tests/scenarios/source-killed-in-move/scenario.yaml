failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s --downtime-limit 2s  # Move lasts most of a second
  - when: migration(web).state == Move
    fault: kill source(web) for=10s
  - expect: migration(web).state == Failure and migration(web).restarted
    within: 10s
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 10s
