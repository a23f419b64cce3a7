failsim: 2
seed: 177302272945135
nodes: 3
leader: node-1
settings: {LogElectionTimeout: 125, SameSubnetDelay: 250, SameSubnetThreshold: 4}
vms:
  vm-2: {memory: 640MiB, owner: node-3, dirty-rate: 320MiB/s, working-set: 320MiB, pattern: sequential, fill: zero, modelled: true}
recovery: 0s
virtual-only: true
plant: lease-by-commit-index
steps:
  - at: 0s
    fault: link-cut node-3->all class=heartbeat for=2s
    label: silent-1
  - at: 0s
    fault: disk-slow leader min=1ns max=1500us for=2s
  - at: 3s
    do: migrate vm-1 --to node-1
    answer: any
reactions:
  - when: fault(silent-1).active == true and node(node-3).state == Down
    after: 100ms
    heal: silent-1
