failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set vm/web ShutdownBlocked 1
  - do: vm shutdown web
  - expect: task(last).result == ShutdownAbort and vm(web).state == Running
    within: 10s
  - do: property set vm/web ShutdownTime 60000
  - do: vm force-shutdown web
  - hold: vm(web).state == TurningOff
    for: 1s
  - do: task cancel 3
    refused: ERROR_INVALID_STATE
  - do: vm turn-off web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - expect: task(3).result == ShutdownAbort
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: property set vm/web ShutdownTimeout 1000
  - do: vm force-shutdown web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
