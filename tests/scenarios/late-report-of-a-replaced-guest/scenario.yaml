failsim: 2
seed: 45108753557930
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..4ms, loss: 1.3%, duplicate: 0.6%}
guest-quantum: 100ms
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 288KiB/s, working-set: 768KiB, pattern: hot-set, fill: zero, owner: node-1}
  vm-2: {memory: 640MiB, dirty-rate: 40MiB/s, working-set: 160MiB, pattern: sequential, fill: zero, modelled: true, owner: node-2, start: false}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: migrate vm-1
    answer: any
  - at: 10s
    do: vm turn-off vm-1
    answer: any
  - at: 12700ms
    fault: link-cut node-1->node-2,node-3 for=7830ms
  - at: 15s
    do: vm start vm-1
    answer: any
  - pause: 20s
reactions:
  - when: cluster.leader != none
    after: 10ms
    times: 3
    fault: link-hold leader->all for=7608ms
