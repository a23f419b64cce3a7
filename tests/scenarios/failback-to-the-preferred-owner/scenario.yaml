failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
  mail: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set group/web PreferredOwners node-1
  - do: property set group/web AutoFailbackType 1
  - do: property set group/mail PreferredOwners node-1
  - do: node kill node-1
  - expect: vm(web).executes_on in [node-2, node-3] and vm(mail).executes_on in [node-2, node-3]
    within: 20s
  - do: node start node-1
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 2
    within: 30s
  - hold: vm(mail).executes_on != node-1
    for: 5s
