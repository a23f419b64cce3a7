failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 4MiB/s, working-set: 8MiB}
steps:
  - do: migrate web --to node-2 --streams 2 --bandwidth 32MiB/s
  - expect: task(last).result == Success and migration(web).digest == Match
    within: 20s
  - do: migrate web --to node-3 --streams 2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    fault: link-cut node-2->node-3 class=data for=1s
  - expect: migration(web).state == Failure and vm(web).executes_on == node-2
    within: 10s
  - pause: 1s
  - do: migrate web --to node-3 --streams 2
  - expect: task(last).result == Success and vm(web).executes_on == node-3
    within: 20s
  - expect: migration(web).digest == Match
    within: 5s
