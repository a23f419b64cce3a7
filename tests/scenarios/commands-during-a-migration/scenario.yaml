failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    do: vm turn-off web
    refused: any
  - do: vm save web
    refused: any
  - do: vm delete web
    refused: any
  - do: migrate cancel web
  - do: vm turn-off web
  - expect: vm(web).state == TurnedOff and migration(web).state == Canceled
    within: 5s
