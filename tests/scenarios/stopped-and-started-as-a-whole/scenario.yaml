failsim: 2
nodes: 2
witness: share
vms:
  web: {memory: 16MiB, modelled: true, owner: node-2}
steps:
  - expect: property(cluster/WitnessDynamicWeight).value == 1
  - do: up
    refused: ERROR_ALREADY_EXISTS
  - do: down
  - expect: count(node(*).running) == 0 and not cluster.quorum
  - do: vm pause web
    refused: ERROR_CONNECTION_REFUSED
  - do: up
  - expect: cluster.quorum and count(node(*).state == Up) == 2
  - expect: vm(web).executing
    within: 20s
