failsim: 2
nodes: 3
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 8MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - when: migration(web).state == DataTransfer
    do: migrate cancel web
  - do: migrate cancel web
    answer: any
  - do: job request-state-change job(web) Kill
    answer: any
  - do: job request-state-change job(web) Terminate
    answer: any
  - expect: migration(web).state == Canceled and vm(web).executes_on == node-1
    within: 5s
  - do: migrate cancel web
    refused: any
  - hold: migration(web).state == Canceled and vm(web).executes_on == node-1 and vm(web).boot == 1
    for: 5s
