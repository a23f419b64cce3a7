failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 32MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: freeze node-1 for=10s
    label: freeze
  - do: job request-state-change job(web) Terminate
    answer: any
  - expect: migration(web).result == Cancelled
    within: 4s
  - heal: freeze
  - expect: vm(web).executing
    within: 20s
