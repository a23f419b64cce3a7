failsim: 2
nodes: 3
leader: node-1
vms:
  web: {memory: 16MiB, modelled: true, owner: node-2}
steps:
  - hold: cluster.quorum and vm(web).boot == 1
    during:
      - do: node stop node-1
      - expect: count(node(*).state == Up) == 2
        within: 5s
      - do: node stop node-3
        refused: 5023
      - do: node start node-3
        refused: ERROR_INVALID_STATE
  - do: node stop node-3 --force
  - expect: not cluster.quorum
    within: 5s
