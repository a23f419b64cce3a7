failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: guest-fail node-2 step=resume
  - fault: failpoint leader.fail.after-persist terms=1*kill
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - expect: migration(web).state == Failure
    within: 20s
  - expect: vm(web).executes_on in [node-1, node-2] and vm(web).boot == 2
    within: 10s
  - hold: vm(web).boot == 2
    for: 5s
