failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: disk-lie node-2 for=60s
    label: lie
  - do: property set cluster Description acknowledged
  - pause: 1s
  - fault: power-off node-2 for=1s
  - expect: node(node-2).state == Down
    within: 5s
  - pause: 3s  # The node starts and stops again, too briefly to be seen on processes.
  - expect: not node(node-2).running
    within: 2s
  - hold: not node(node-2).running and vm(web).executes_on == node-1
    for: 5s
  - heal: lie
  - expect: node(node-2).state == Up
    within: 10s
  - expect: property(cluster/Description).value == acknowledged
