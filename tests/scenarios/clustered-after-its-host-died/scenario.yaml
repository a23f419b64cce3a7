failsim: 2
seed: 51445725120421
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 512KiB, dirty-rate: 160KiB/s, working-set: 256KiB, pattern: sequential, owner: node-2, start: false}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: vm set vm-1 --clustered off
    answer: any
  - at: 0s
    do: vm start vm-1
    answer: any
  - at: 3900ms
    fault: service-crash node-2 for=4386ms survivable
  - at: 8s
    fault: kill node-2 evidence=silent for=5ms survivable
  - at: 8300ms
    do: vm set vm-1 --clustered on
    answer: any
  - at: 8400ms
    do: vm set vm-1
    answer: any
