failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: vm save web
  - expect: vm(web).state == Saved
    within: 5s
  - fault: volume-stall for=10s
    label: stall
  - do: vm start web
  - expect: vm(web).state == Restoring
    within: 5s
  - fault: kill node-1 for=20s
  - heal: stall
  - expect: vm(web).executes_on in [node-2, node-3] and vm(web).boot == 2
    within: 10s
  - expect: task(last).result == Success
    within: 5s
