failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    do: migrate cancel web
  - hold: migration(web).state == Canceled
    for: 10s
  - do: migrate web --to node-2
  - expect: migration(web).state == NoMigration and vm(web).executes_on == node-2
    within: 10s
