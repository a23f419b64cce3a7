failsim: 2
nodes: 3
leader: node-3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 12}  # The lease must outlast a hold that ends late.
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 16MiB/s, working-set: 4MiB}
steps:
  - fault: failpoint target.complete.after-persist terms=1*cut(15s)
  - do: migrate web --to node-2 --bandwidth 4MiB/s --downtime-limit 2s  # Move lasts most of a second
  - when: migration(web).state == Move
    do: node pause node-2 --drain
  - when: vm(web).owner == node-2
    hold: vm(web).owner == node-2
    for: 1s
  - expect: vm(web).executes_on in [node-1, node-3] and vm(web).boot == 2
    within: 10s
  - expect: node(node-2).state == Paused
    within: 30s
  - expect: node(node-2).memory == 0
    within: 5s
  - hold: vm(web).executes_on in [node-1, node-3] and vm(web).boot == 2
    for: 5s
