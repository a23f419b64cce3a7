failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - expect: migration(web).state == Move
    within: 10s
  - expect: vm(web).owner == node-2 and vm(web).executes_on == node-2
    within: 2s
  - expect: migration(web).state == NoMigration and migration(web).result == Success
    within: 2s
  - expect: migration(web).digest == Match and vm(web).boot == 1
    within: 5s
