failsim: 2
nodes: 5
vms:
  web: {memory: 16MiB, owner: node-4, dirty-rate: 1MiB/s, working-set: 4MiB}
  db: {memory: 16MiB, owner: node-5, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill node-4,node-5 for=20s
  - fault: volume-restart
  - expect: vm(web).executes_on in [node-1, node-2, node-3] and vm(db).executes_on in [node-1, node-2, node-3]
    within: 15s
  - do: property set cluster Description x
