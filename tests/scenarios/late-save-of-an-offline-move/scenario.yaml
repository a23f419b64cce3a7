failsim: 2
seed: 131360340153728
nodes: 3
profile: 2016
settings: {DynamicQuorum: 0, RebootTime: 0, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..7ms, loss: 1.3%, duplicate: 1.6%, rate: 278MiB/s}
disk: {sync: 100us..20ms}
guest-quantum: 20ms
vms:
  vm-1: {memory: 512KiB, dirty-rate: 128KiB/s, working-set: 128KiB, pattern: sequential, owner: node-2}
  vm-2: {memory: 1MiB, dirty-rate: 64KiB/s, working-set: 512KiB, pattern: hot-set, fill: zero, owner: node-3}
  vm-3: {memory: 128MiB, dirty-rate: 8MiB/s, working-set: 64MiB, pattern: sequential, modelled: true, owner: node-2}
virtual-only: true
steps:
  - at: 0s
    do: vm set vm-2
    answer: any
  - at: 4600ms
    do: migrate vm-3
    answer: any
  - at: 8s
    do: vm rename vm-2
    answer: any
  - at: 8s
    do: vm set vm-3
    answer: any
  - at: 8s
    do: vm set vm-3
    answer: any
  - at: 9200ms
    fault: kill node-2 evidence=silent for=3209ms
  - at: 12130ms
    do: migrate vm-3 --type quick
    answer: any
  - at: 12140ms
    fault: isolate node-3 for=1s
  - at: 13100ms
    do: vm set vm-2
    answer: any
