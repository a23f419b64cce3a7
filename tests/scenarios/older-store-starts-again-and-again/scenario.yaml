failsim: 2
nodes: 3
leader: node-3
virtual-only: true
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: kill node-2 for=1s
  - expect: node(node-2).state == Down
    within: 5s
  - expect: node(node-2).state == Up
    within: 10s
  - do: property set cluster Description acknowledged
  - fault: isolate node-2 for=120s
    label: unheard
  - fault: disk-restore node-2 age=1 for=120s
    label: old
  - fault: crash-loop node-2 every=1s for=120s
    label: loop
  - expect: node(node-2).state == Down
    within: 5s
  - hold: node(node-2).state == Down
    for: 4s
  - heal: loop
  - fault: kill node-3 for=120s
    label: dead
  - expect: not cluster.quorum
    within: 10s
  - heal: unheard
  - hold: not cluster.quorum
    for: 10s
  - expect: not node(node-2).running
  - heal: old
  - expect: cluster.quorum
    within: 10s
  - expect: property(cluster/Description).value == acknowledged
    within: 10s
  - heal: dead
