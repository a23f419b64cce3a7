failsim: 2
seed: 14552355674127
nodes: 3
leader: node-3
settings: {ClusSvcRegroupPruningTimeout: 1, CrossSiteDelay: 250, CrossSiteThreshold: 4, SameSubnetDelay: 250, SameSubnetThreshold: 3, SiteCount: 2}
network: {delay: 200us..19ms, loss: 0.4%, duplicate: 0.2%}
disk: {sync: 100us..15ms}
guest-quantum: 100ms
vms:
  vm-1: {memory: 1MiB, dirty-rate: 0B/s, working-set: 1MiB, pattern: sequential, fill: zero, owner: node-2}
  vm-2: {memory: 1MiB, dirty-rate: 1280KiB/s, working-set: 256KiB, owner: node-3}
writers: 2
virtual-only: true
steps:
  - at: 1s
    fault: link-delay all->leader min=250ms max=1ns for=5510ms
  - at: 1s
    do: quorum set
    answer: any
  - at: 2400ms
    fault: link-cut node-1<->node-2 for=8130ms
  - at: 5960ms
    do: node start node-1 --force-quorum
    answer: any
  - at: 7s
    fault: link-delay all->leader min=250ms max=1ns for=4496ms
  - at: 8360ms
    do: property set node/node-1 NodeWeight 0
    answer: any
  - at: 8400ms
    fault: link-delay all->leader min=250ms max=1ns for=2s
  - at: 8900ms
    fault: link-delay all->leader min=1953125ns max=125ms for=2s
  - at: 10390ms
    fault: link-cut leader->all for=5ms
reactions:
  - when: node(node-2).state == Up
    after: 92ms
    times: 3
    fault: freeze leader for=4428ms
