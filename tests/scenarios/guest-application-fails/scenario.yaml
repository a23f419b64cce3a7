failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set vm/web CheckApplicationHealth 1
  - do: guest fail-application web
  - do: time advance 1m
  - hold: property(web/Heartbeat).value == 32782 and vm(web).boot == 1
    for: 1s
  - do: guest recover web
  - do: time advance 5m
  - hold: property(web/Heartbeat).value == 2 and vm(web).boot == 1
    for: 1s
  - do: guest fail-application web
  - do: time advance 2m
  - expect: vm(web).boot == 2 and vm(web).state == Running
    within: 10s
