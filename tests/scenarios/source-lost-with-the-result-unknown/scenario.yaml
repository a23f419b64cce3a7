failsim: 2
nodes: 3
leader: node-3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 12}  # The lease must outlast a hold that ends late.
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: migrate web --to node-2 --bandwidth 4MiB/s
  - when: migration(web).state == DataTransfer
    fault: isolate node-1 for=15s
  - hold: vm(web).owner == node-1
    for: 1s
  - expect: not vm(web).executing
    within: 4s
  - expect: vm(web).executes_on in [node-2, node-3]
    within: 5s
  - expect: migration(web).state == Failure and migration(web).restarted and vm(web).boot == 2
