failsim: 2
nodes: 3
leader: node-3
vms:
  db: {memory: 16MiB, owner: node-1, modelled: true, PossibleOwners: [node-1]}
  booting: {memory: 16MiB, owner: node-1, modelled: true, start: false, ProviderNames: [db], BootTime: 5000}
  migrating: {memory: 64MiB, owner: node-1, modelled: true, ProviderNames: [db]}
  pausing: {memory: 16MiB, owner: node-1, modelled: true, ProviderNames: [db]}
steps:
  - do: migrate migrating --to node-2 --bandwidth 1MiB/s
    label: migration
  - when: migration(migrating).state == DataTransfer
    do: vm start booting
    label: start
  - when: vm(booting).state == TurningOn
    do: node kill node-1
  - do: vm pause pausing
    label: pause
  - expect: count(vm(*).state == TurnedOff) == 4
    within: 20s
  - expect: task(start).result == Failure and task(pause).result == Failure and task(migration).result == Failure
  - do: node start node-1
  - expect: count(vm(*).state == Running) == 4
    within: 20s
