failsim: 2
seed: 188992458491099
nodes: 5
leader: node-2
profile: 2012R2
settings: {DefaultBootTime: 0, DynamicQuorum: 0, ResiliencyDefaultPeriod: 1, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..16ms}
disk: {sync: 100us..14ms}
guest-quantum: 100ms
vms:
  vm-1: {memory: 512KiB, dirty-rate: 1792KiB/s, working-set: 256KiB, owner: node-2}
  vm-2: {memory: 640MiB, dirty-rate: 400MiB/s, working-set: 640MiB, pattern: sequential, modelled: true, owner: node-3}
writers: 3
recovery: 0s
virtual-only: true
steps:
  - at: 1500ms
    fault: isolate node-4 for=2s
  - at: 3s
    do: migrate vm-1 --to node-5
    answer: any
  - at: 3s
    do: property set vm/vm-1 MigrationState 4
    answer: any
  - at: 6720ms
    fault: isolate node-4 for=100ms
  - at: 7390ms
    do: migrate vm-1 --to node-3
    answer: any
  - at: 7530ms
    fault: disk-stall node-2 for=100ms
  - at: 7700ms
    fault: isolate node-3 for=3330ms
  - pause: 10s
