failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB, start: false}
steps:
  - fault: guest-fail node-1 step=start
  - do: vm start web
  - expect: task(last).complete
    within: 5s
  - expect: task(last).result != Success and vm(web).state == TurnedOff
  - do: vm start web
  - expect: vm(web).state == Running and vm(web).executes_on == node-1
    within: 5s
