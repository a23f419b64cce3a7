failsim: 2
seed: 11
nodes: 3
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 3}
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 9MiB/s, working-set: 1536KiB, pattern: sequential, owner: node-1, start: false}
writers: 2
virtual-only: true
steps:
  - at: 1s
    fault: kill owner(vm-1) for=6s
  - at: 5s
    do: property set cluster ResiliencyDefaultPeriod 15
    answer: any
  - at: 13s
    do: node add node-4
    answer: any
  - at: 17s
    do: node kill node-1
    answer: any
  - at: 17s
    do: node start node-1 --force-quorum --no-wait
    answer: any
  - at: 17s
    fault: disk-slow node-1 min=118ms max=249ms for=2s
  - at: 18590ms
    fault: disk-fail node-1 error=EROFS for=50ms
  - at: 18700ms
    do: vm create vm-2
    answer: any
