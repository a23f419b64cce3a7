failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-3, start: false, BootTime: 60000}
steps:
  - do: vm start web
    label: start
  - do: volume offline Volume1
  - do: node evict node-3
  - expect: task(start).result == Canceled and task(last).complete and vm(web).state == TurnedOff
    within: 20s
