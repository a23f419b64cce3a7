failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 16MiB/s
  - when: migration(web).state == DataTransfer
    fault: link-rate node-1->node-2 rate=3MiB/s for=60s
  - expect: vm(web).executes_on == node-2 and migration(web).result == Success
    within: 60s
