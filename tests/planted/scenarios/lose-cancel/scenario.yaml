failsim: 2
seed: 194355987474163
nodes: 3
leader: node-1
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 4}
network: {delay: 200us..28ms, loss: 2.8%}
disk: {sync: 100us..11ms}
guest-quantum: 100ms
vms:
  vm-1: {memory: 1MiB, owner: node-2, dirty-rate: 32KiB/s, working-set: 256KiB, pattern: sequential, fill: zero}
  vm-2: {memory: 1536KiB, owner: node-3, dirty-rate: 336KiB/s, working-set: 384KiB, pattern: sequential, start: false}
  vm-3: {memory: 640MiB, owner: node-1, dirty-rate: 20MiB/s, working-set: 160MiB, modelled: true}
writers: 3
recovery: 0s
virtual-only: true
plant: lose-cancel
steps:
  - at: 332ms
    do: migrate vm-3 --to node-1
    answer: any
  - at: 768ms
    do: migrate vm-2 --to node-3
    answer: any
  - at: 1086ms
    do: migrate vm-1 --to node-2
    answer: any
  - at: 1320ms
    fault: disk-replace node-3 evidence=silent for=4117ms
  - at: 1322ms
    fault: isolate node-1 for=4117ms
  - at: 1800ms
    do: vm delete vm-2
    answer: any
  - at: 2s
    do: migrate vm-2 --to node-2
    answer: any
  - at: 2s
    do: migrate cancel vm-3
    answer: any
  - at: 2s
    do: job request-state-change job(vm-3) 4
    answer: any
  - at: 3s
    do: property set cluster MaximumParallelMigrations 2
    answer: any
  - at: 3s
    do: job request-state-change job(vm-1) 2
    answer: any
  - at: 5s
    do: migrate vm-1 --to node-1
    answer: any
  - at: 5s
    do: property set cluster MaximumParallelMigrations 3
    answer: any
  - at: 5s
    do: migrate vm-3 --to node-1
    answer: any
  - at: 5s
    do: migrate vm-1 --to node-2
    answer: any
  - at: 5700ms
    do: migrate vm-2 --to node-1
    answer: any
  - at: 6600ms
    do: migrate vm-1 --to node-3
    answer: any
  - at: 7s
    do: migrate cancel vm-1
    answer: any
  - at: 7590ms
    do: migrate cancel vm-1
    answer: any
