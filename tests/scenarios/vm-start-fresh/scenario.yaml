failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB, start: false}
steps:
  - expect: vm(web).state == TurnedOff and not vm(web).executing
  - do: vm start web
  - expect: vm(web).state == Running and vm(web).executes_on == node-1
    within: 5s
  - expect: task(last).result == Success and vm(web).boot == 1
    within: 1s
  - expect: vm(web).counter >= 100
    within: 5s
