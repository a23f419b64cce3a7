failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: failpoint leader.fail.before-persist terms=1*kill
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: link-corrupt source(web)->target(web) share=100% class=data for=5s
  - expect: migration(web).state == Failure and not migration(web).restarted
    within: 20s
  - expect: vm(web).executes_on == node-1 and node(node-2).memory == 0
    within: 5s
  - hold: vm(web).executes_on == node-1 and vm(web).boot == 1
    for: 5s
