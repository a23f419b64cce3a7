failsim: 2
nodes: 3
leader: node-1
realistic: true
virtual-only: true
steps:
  - do: node restart node-2 --delay 1m
  - hold: node(node-2).computer == On
    for: 59s
  - expect: node(node-2).computer == ShuttingDown and node(node-2).state == Up
    within: 2s
  - expect: node(node-2).computer == Booting
    within: 15s
  - hold: not node(node-2).pings
    for: 125s
  - expect: node(node-2).pings and node(node-2).computer == Booting
    within: 2s
  - expect: node(node-2).computer == On and node(node-2).service == Stopped
    within: 19s
  - hold: node(node-2).state == Down
    for: 30s
  - expect: node(node-2).state == Joining
    within: 3s
  - expect: node(node-2).state == Up
    within: 6s
