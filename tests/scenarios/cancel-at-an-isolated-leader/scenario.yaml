failsim: 2
nodes: 3
leader: node-1
vms:
  web: {memory: 32MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-3 --bandwidth 4MiB/s
  - expect: migration(web).state == DataTransfer
    within: 5s
  - pause: 500ms
  - fault: isolate node-1 for=5s
  - do: migrate cancel web
  - expect: migration(web).state == Canceled and vm(web).executes_on == node-2 and vm(web).boot == 1
