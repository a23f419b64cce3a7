failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: guest hang web
  - expect: not vm(web).executing and property(web/Heartbeat).value == 13
    within: 5s
  - do: time advance 10m
  - hold: vm(web).state == Running and vm(web).boot == 1
    for: 1s
  - do: guest restart web
    refused: ERROR_INVALID_STATE
  - do: migrate web --to node-2
  - expect: migration(web).result == Success
    within: 10s
  - expect: not vm(web).executing
    within: 5s
  - do: vm shutdown web
  - do: time advance 5m
  - expect: task(4).result == TimeOutError and vm(web).state == Running
    within: 5s
  - do: property set vm/web CheckHeartbeat 1
  - do: time advance 2m
  - expect: vm(web).boot == 2 and vm(web).executing and property(web/Heartbeat).value == 2
    within: 10s
