failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff and not vm(web).executing
    within: 2s
  - do: vm start web
  - expect: vm(web).state == Running
    within: 5s
  - do: vm pause web
  - expect: vm(web).state == Paused
    within: 2s
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff
    within: 2s
