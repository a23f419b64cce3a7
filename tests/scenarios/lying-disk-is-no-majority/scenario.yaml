failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-lie node-2 for=120s
    label: lie
  - do: property set cluster Description acknowledged
  - pause: 1s
  - fault: power-off node-2 for=2s
  - fault: kill node-3 for=120s
    label: dead
  - expect: not cluster.quorum
    within: 10s
  - hold: not cluster.quorum
    for: 10s
  - heal: lie
  - expect: cluster.quorum
    within: 10s
  - expect: property(cluster/Description).value == acknowledged
    within: 10s
  - heal: dead
