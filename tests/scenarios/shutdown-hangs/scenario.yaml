failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: shutdown-hang node-1 for=1h
  - do: node restart node-1 --no-wait
  - expect: node(node-1).state == Down
    within: 20s
  - hold: node(node-1).computer == ShuttingDown and node(node-1).pings
    for: 2s
  - do: node kill node-1
  - heal: all
  - hold: node(node-1).computer == Off
    for: 2s
