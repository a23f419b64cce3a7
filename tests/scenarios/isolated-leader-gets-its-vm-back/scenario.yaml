failsim: 2
nodes: 3
leader: node-1
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - do: property set group/web PreferredOwners node-1
  - do: property set group/web AutoFailbackType 1
  - fault: isolate node-1 for=10s
  - expect: vm(web).executes_on in [node-2, node-3] and cluster.leader in [node-2, node-3]
    within: 8s
  - expect: vm(web).executes_on == node-1 and vm(web).boot == 2
    within: 30s
