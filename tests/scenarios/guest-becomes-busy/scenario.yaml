failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: guest-dirty web rate=64MiB/s for=8s
  - hold: migration(web).state == DataTransfer
    for: 6s
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 40s
  - expect: migration(web).digest == Match
    within: 5s
