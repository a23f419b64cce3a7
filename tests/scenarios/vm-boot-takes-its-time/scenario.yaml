failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB, start: false}
steps:
  - do: property set vm/web BootTime 60000
  - do: vm start web
  - hold: vm(web).state == TurningOn and property(web/Heartbeat).value == 12
    for: 1s
  - do: task cancel 2
  - expect: task(last).result == Cancelled and vm(web).state == TurnedOff
    within: 10s
  - do: vm start web
  - do: vm turn-off web
  - expect: task(last).result == Success and vm(web).state == TurnedOff
    within: 10s
  - expect: task(3).result == Cancelled
  - do: vm start web
  - expect: vm(web).executing
    within: 5s
  - fault: guest-crash web
  - expect: task(last).result == ThreadCrashError and vm(web).state == TurnedOff
    within: 10s
  - do: vm start web
  - do: time advance 1m
  - expect: task(6).result == Success and vm(web).state == Running
    within: 5s
