failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: volume-slow min=400ms max=450ms for=5s  # Saving lasts that long on processes
  - do: vm save web
  - when: vm(web).state == Saving
    fault: kill node-1 for=30s
  - expect: task(last).complete and task(last).result != Success
    within: 5s
  - expect: vm(web).state == Running and vm(web).executes_on in [node-2, node-3]
    within: 5s
