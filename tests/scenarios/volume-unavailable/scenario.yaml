failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: volume add fast
  - do: vm move-storage web --to fast
  - expect: task(last).result == Success
    within: 5s
  - do: property set volume/fast UnreachableFrom "node-1;node-2;node-3"
  - expect: property(volume/fast/State).value == 0 and not vm(web).executing
    within: 5s
  - do: vm save web
    refused: ERROR_INVALID_STATE
  - do: volume remove fast
    refused: ERROR_DIR_NOT_EMPTY
  - do: time advance 29m
  - hold: vm(web).state == Running and vm(db).executing
    for: 1s
  - do: time advance 1m
  - expect: vm(web).state == TurningOn
    within: 5s
  - hold: vm(web).state == TurningOn
    for: 1s
  - expect: not vm(web).executing
  - do: property set volume/fast UnreachableFrom node-3
  - expect: vm(web).state == Running and vm(web).executing and vm(web).boot == 2
    within: 5s
