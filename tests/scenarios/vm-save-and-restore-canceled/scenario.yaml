failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set volume/Volume1 Speed 1
  - do: vm save web
  - expect: not vm(web).executing
    within: 5s
  - hold: vm(web).state == Saving
    for: 2s
  - do: task cancel 2
  - expect: task(last).result == Cancelled and vm(web).state == Running
    within: 10s
  - expect: vm(web).executing
    within: 5s
  - do: vm save web
  - do: time advance 16s
  - expect: vm(web).state == Saved
    within: 5s
  - do: vm start web
  - hold: vm(web).state == Restoring
    for: 2s
  - expect: not vm(web).executing
  - do: task cancel 4
  - expect: task(last).result == Cancelled and vm(web).state == Saved
    within: 10s
  - do: vm start web
  - do: time advance 16s
  - expect: vm(web).state == Running and vm(web).boot == 1
    within: 5s
