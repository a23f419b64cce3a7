failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: link-corrupt source(web)->target(web) share=100% class=data for=30s
    label: noise
  - expect: migration(web).state == Failure and migration(web).result == UnexpectedError
    within: 5s
  - expect: vm(web).owner == node-1 and vm(web).executing
    within: 2s
  - heal: noise
  - do: migrate web --to node-2
  - expect: vm(web).owner == node-2 and vm(web).executing and migration(web).digest == Match
    within: 10s
