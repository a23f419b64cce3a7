failsim: 2
nodes: 3
node-memory: 128MiB
vms:
  web: {memory: 64MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: memory-pressure node-2 bytes=100MiB for=10s
    label: somebody else
  - do: migrate web --to node-2
  - expect: migration(web).state == Failure and migration(web).result == OutOfMemoryError
    within: 5s
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 1
  - heal: somebody else
  - do: migrate web --to node-2
  - expect: vm(web).executes_on == node-2
    within: 10s
