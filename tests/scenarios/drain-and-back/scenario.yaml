failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  mail: {memory: 16MiB, owner: node-2, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: node pause node-1 --drain --to node-3
  - expect: property(node/node-1/NodeDrainStatus).value == 2 and vm(web).executes_on == node-3
    within: 20s
  - do: node resume node-1 --failback immediate
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 1 and vm(mail).executes_on == node-2
    within: 20s
