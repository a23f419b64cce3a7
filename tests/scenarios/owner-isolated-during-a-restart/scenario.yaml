failsim: 2
seed: 37
nodes: 3
settings: {DefaultBootTime: 0, RebootTime: 0, ReportDeadComputers: 1, DynamicQuorum: 0, Profile: 2019, SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 512KiB, dirty-rate: 64KiB/s, working-set: 512KiB}
recovery: 0s
virtual-only: true
steps:
  - at: 6s
    do: node pause node-1 --drain
    answer: any
  - at: 8s
    fault: kill node-1 for=5ms
  - at: 13s
    fault: disk-flip node-1 part=table evidence=silent for=5s
  - at: 15900ms
    fault: kill node-2 evidence=silent for=8009ms
  - at: 19s
    do: node pause node-3 --drain --offline
    answer: any
  - at: 22s
    fault: isolate node-3 for=4175ms
  - at: 24s
    fault: stutter node-1 for=5ms
  - at: 25s
    do: property set vm/vm-2 MigrationState 4
    answer: any
reactions:
  - when: migration(vm-1).state == DataTransfer
    after: 20ms
    do: migrate vm-1
    answer: any
