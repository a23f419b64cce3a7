failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 8MiB/s
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 20s
  - pause: 6s
  - do: migrate web --to node-1 --bandwidth 8MiB/s
  - expect: migration(web).result != none
    within: 20s
  - expect: vm(web).executing
    within: 10s
reactions:
  - when: migration(web).state == Move
    times: 2
    fault: kill leader for=5s
