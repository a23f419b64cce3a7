failsim: 2
nodes: 3
leader: node-3
vms:
  web: {memory: 16MiB, owner: node-1, dirty-rate: 1MiB/s, working-set: 4MiB}
steps:
  - fault: reboot-slow node-1 by=6s for=1h
  - do: node restart node-1 --no-wait
  - expect: node(node-1).computer == Booting
    within: 20s
  - heal: all
  - hold: node(node-1).computer == Booting
    for: 2s
  - expect: node(node-1).state == Up and vm(web).boot == 1
    within: 20s
