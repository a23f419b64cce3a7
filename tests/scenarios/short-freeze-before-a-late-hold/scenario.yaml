failsim: 2
seed: 210497679692124
nodes: 4
settings: {NetworkCount: 2, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..3ms, loss: 3%, duplicate: 0.8%}
disk: {sync: 100us..19ms}
guest-quantum: 100ms
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 768KiB/s, working-set: 768KiB}
  vm-2: {memory: 1536KiB, dirty-rate: 192KiB/s, working-set: 384KiB, pattern: sequential}
  vm-3: {memory: 1536KiB, dirty-rate: 192KiB/s, working-set: 768KiB, pattern: hot-set, owner: node-4}
  vm-4: {memory: 384MiB, dirty-rate: 48MiB/s, working-set: 96MiB, modelled: true}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: vm set vm-4 --clustered off
    answer: any
  - at: 0s
    do: volume add logs
    answer: any
  - at: 60ms
    do: disk create 'C:\ClusterStorage\Volume1\parent.vhdx'
    answer: any
  - at: 100ms
    do: group create portal
    answer: any
  - at: 1s
    fault: terminate node-1 for=3325ms
  - at: 4s
    fault: freeze node-3 for=5ms
  - pause: 60s
reactions:
  - when: cluster.leader != none
    after: 200ms
    times: 4
    fault: isolate leader for=2410ms
