failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: guest-fail node-1 step=save
  - do: vm save web
  - expect: task(last).complete
    within: 5s
  - expect: task(last).result != Success and vm(web).state == Running
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 1
    within: 1s
