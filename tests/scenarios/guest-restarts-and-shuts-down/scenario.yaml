failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set vm/web BootTime 1000
  - do: guest restart web
  - hold: vm(web).state == Running
    for: 2s
  - expect: vm(web).boot == 2 and property(web/Heartbeat).value == 2
    within: 5s
  - do: guest shutdown web
  - expect: vm(web).state == TurnedOff
    within: 5s
  - hold: vm(web).state == TurnedOff
    for: 2s
  - do: property set vm/web ShutdownAction 1
  - do: vm start web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - do: guest shutdown web
  - expect: vm(web).boot == 4 and vm(web).state == Running
    within: 10s
