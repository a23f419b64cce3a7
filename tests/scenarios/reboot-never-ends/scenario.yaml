failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: reboot-hang node-1 for=1h
  - fault: service-no-start node-2 for=1h
  - do: node restart node-1 --no-wait
  - expect: node(node-1).state == Down
    within: 20s
  - do: node restart node-2
    refused: ERROR_INVALID_STATE
  - do: node restart node-2 --force --no-wait
  - expect: not cluster.quorum and node(node-2).computer == On
    within: 20s
