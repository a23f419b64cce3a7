failsim: 2
seed: 91555638098513
nodes: 4
settings: {LogElectionTimeout: 1500, SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 1MiB, dirty-rate: 256KiB/s, working-set: 1MiB, pattern: sequential, fill: zero}
  vm-2: {memory: 512KiB, dirty-rate: 64KiB/s, working-set: 512KiB, pattern: hot-set, fill: zero}
  vm-3: {memory: 128MiB, dirty-rate: 48MiB/s, working-set: 128MiB, modelled: true, owner: node-2}
recovery: 0s
virtual-only: true
steps:
  - at: 220ms
    do: migrate vm-1 --to node-2
    answer: any
  - at: 230ms
    do: volume rename Volume1 --to first
    answer: any
  - at: 3s
    do: vm turn-off vm-2
    answer: any
  - at: 10s
    do: vm start vm-2
    answer: any
  - pause: 5s
reactions:
  - when: migration(vm-1).state == DataTransfer
    after: 10ms
    fault: link-cut all->target(vm-1) for=5s
