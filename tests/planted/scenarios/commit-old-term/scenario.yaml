failsim: 2
seed: 141312112568404
nodes: 3
leader: node-2
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..3ms}
disk: {sync: 100us..6ms}
guest-quantum: 100ms
vms:
  vm-1: {memory: 512KiB, owner: node-2, dirty-rate: 112KiB/s, working-set: 128KiB, fill: zero}
  vm-2: {memory: 384MiB, owner: node-3, dirty-rate: 120MiB/s, working-set: 192MiB, pattern: sequential, modelled: true}
writers: 3
recovery: 0s
virtual-only: true
plant: commit-old-term
steps:
  - at: 300ms
    fault: isolate node-2 for=1s
    label: first-cut-1
  - at: 7s
    do: migrate vm-2 --to node-3
    answer: any
reactions:
  - when: fault(first-cut-1).active == true and node(node-3).role == Leader
    fault: isolate node-3 for=2s
    label: second-cut-1
  - when: fault(first-cut-1).active == true and node(node-3).role == Leader
    heal: first-cut-1
  - when: fault(second-cut-1).active == true and node(node-2).role == Candidate
    after: 10ms
    fault: disk-stall node-2 for=20ms
    label: stall-1
  - when: fault(stall-1).active == true and node(node-2).role == Leader
    after: 10ms
    fault: power-off node-2 evidence=silent for=5ms
  - when: fault(stall-1).active == true and node(node-2).role == Leader
    after: 20ms
    fault: isolate node-1 for=1s
