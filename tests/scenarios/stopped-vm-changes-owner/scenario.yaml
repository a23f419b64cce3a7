failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm save web
  - expect: vm(web).state == Saved
    within: 10s
  - do: migrate web --to node-2
    refused: ERROR_INVALID_STATE
  - do: migrate web --to node-2 --type quick
  - expect: vm(web).owner == node-2 and vm(web).state == Saved
    within: 10s
  - do: vm start web
  - expect: vm(web).executes_on == node-2 and vm(web).state == Running
    within: 10s
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff
    within: 10s
  - do: group move web --to node-3
  - expect: vm(web).owner == node-3 and vm(web).state == TurnedOff
    within: 10s
