failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill node-2 for=1s
  - expect: node(node-2).state == Down
    within: 5s
  - expect: node(node-2).state == Up
    within: 10s
  - do: property set cluster Description acknowledged
  - fault: disk-restore node-2 age=1 for=120s
    label: old
  - fault: kill node-3 for=120s
    label: dead
  - expect: not cluster.quorum
    within: 10s
  - hold: not cluster.quorum
    for: 10s
  - heal: old
  - expect: cluster.quorum
    within: 10s
  - expect: property(cluster/Description).value == acknowledged
    within: 10s
  - heal: dead
