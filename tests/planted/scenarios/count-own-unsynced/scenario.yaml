failsim: 2
seed: 245189303317561
nodes: 3
leader: node-3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..22ms, loss: 1.4%}
disk: {sync: 100us..19ms}
guest-quantum: 100ms
vms:
  vm-1: {memory: 1MiB, owner: node-2, dirty-rate: 320KiB/s, working-set: 512KiB, pattern: sequential}
  vm-2: {memory: 1MiB, owner: node-3, dirty-rate: 384KiB/s, working-set: 512KiB, pattern: hot-set, start: false}
  vm-3: {memory: 128MiB, owner: node-1, dirty-rate: 32MiB/s, working-set: 32MiB, pattern: hot-set, fill: zero, modelled: true}
writers: 3
virtual-only: true
plant: count-own-unsynced
steps:
  - at: 900ms
    fault: link-cut node-1<->node-2 for=1s
    label: apart-1
  - at: 900ms
    fault: disk-slow node-3 min=12500us max=300ms for=4118ms
  - at: 1s
    fault: power-off node-3 evidence=silent for=200ms
  - at: 3800ms
    fault: disk-swap node-3,node-2 for=5ms
reactions:
  - when: fault(apart-1).active == true and node(node-2).role == Leader
    fault: isolate node-2 for=2s
