failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, ProcessorProfile: 4}
steps:
  - do: property set node/node-2 ProcessorProfile 2
  - do: property set node/node-3 ProcessorProfile 1
  - do: migrate web --to node-2
  - expect: migration(web).state == Failure and group(web).state == Online
    within: 5s
  - do: migrate web --to node-2 --type quick
    refused: ERROR_INVALID_STATE
  - do: vm set web --migration-compatibility on
    refused: ERROR_INVALID_STATE
  - do: vm turn-off web
  - when: vm(web).state == TurnedOff
    do: vm set web --migration-compatibility on
  - do: vm start web
  - when: vm(web).state == Running
    do: migrate web --to node-2 --type quick
  - expect: vm(web).executes_on == node-2 and vm(web).state == Running and vm(web).boots == 2
    within: 10s
  - do: node pause node-1
  - do: node kill node-2
  - expect: vm(web).executes_on == node-3
    within: 30s
