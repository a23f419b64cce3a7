failsim: 2
nodes: 3
leader: node-3
node-memory: 100MiB
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set cluster AutoBalancerMode 0
  - do: guest grow web --to 90MiB
  - expect: task(last).result == Success and node(node-1).memory == 94371840
  - do: guest grow web --to 200MiB
  - expect: task(last).result == OutOfMemoryError
  - do: migrate web --to node-2
  - expect: migration(web).result == OutOfMemoryError
    within: 5s
  - do: migrate web --to node-3
  - expect: migration(web).result == Success and node(node-3).memory == 94371840
    within: 10s
  - do: vm reset web
  - expect: task(last).result == Success and vm(web).state == Running
    within: 10s
  - expect: node(node-3).memory == 16777216
  - do: property set vm/web MaximumMemory 8
  - do: guest grow web --to 32MiB
    refused: ERROR_INVALID_PARAMETER
  - do: vm reset web
  - expect: task(last).result == IllegalValueError and vm(web).state == TurnedOff
    within: 10s
