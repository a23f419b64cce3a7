failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: failpoint source.move.after-persist terms=1*kill
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - expect: migration(web).state == Failure and migration(web).restarted
    within: 20s
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 10s
