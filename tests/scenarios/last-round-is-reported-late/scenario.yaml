failsim: 2
seed: 101172016826082
nodes: 1
profile: 2016
settings: {DefaultBootTime: 0, RebootTime: 0, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..21ms, loss: 2.2%, duplicate: 0.2%, rate: 176MiB/s}
disk: {sync: 100us..10ms}
guest-quantum: 20ms
vms:
  vm-1: {memory: 1MiB, dirty-rate: 448KiB/s, working-set: 512KiB, owner: node-1}
  vm-2: {memory: 512KiB, dirty-rate: 48KiB/s, working-set: 128KiB, pattern: hot-set, owner: node-1, start: false}
  vm-3: {memory: 512KiB, dirty-rate: 192KiB/s, working-set: 256KiB, pattern: sequential, owner: node-1, start: false}
  vm-4: {memory: 128MiB, dirty-rate: 0B/s, pattern: hot-set, modelled: true}
writers: 2
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: quorum set
    answer: any
  - at: 0s
    do: volume add data
    answer: any
  - at: 10ms
    do: volume add logs
    answer: any
  - at: 20ms
    do: disk create 'C:\ClusterStorage\data\parent.vhdx'
    answer: any
  - at: 30ms
    do: disk create 'C:\ClusterStorage\data\disk-0.vhdx'
    answer: any
  - at: 40ms
    do: drive add vm-4 --path 'C:\ClusterStorage\data\disk-0.vhdx'
    answer: any
  - at: 50ms
    do: disk create 'C:\ClusterStorage\data\disk-1.vhdx'
    answer: any
  - at: 60ms
    do: drive add vm-3
    answer: any
  - at: 70ms
    do: property set cluster S2DEnabled 1
    answer: any
  - at: 80ms
    do: property set cluster S2DRepairTime 2
    answer: any
  - at: 90ms
    do: property set volume/Volume1 Resiliency 5
    answer: any
  - at: 100ms
    do: property set volume/data Resiliency 3
    answer: any
  - at: 110ms
    do: property set volume/logs Resiliency 4
    answer: any
  - at: 300ms
    do: node add node-2
    answer: any
  - at: 916ms
    do: migrate vm-4
    answer: any
  - at: 1100ms
    do: property set vm/vm-3 MigrationState 0
    answer: any
  - at: 1900ms
    do: job request-state-change job(vm-2) 6
    answer: any
  - at: 2040ms
    do: vm delete vm-4
    answer: any
  - at: 2548ms
    do: node add node-3
    answer: any
  - at: 2870ms
    do: migrate cancel vm-1
    answer: any
  - at: 3100ms
    do: node pause node-2 --drain
    answer: any
  - at: 3280ms
    do: node pause node-3 --force
    answer: any
  - at: 3629ms
    fault: terminate node-1 for=50ms
  - at: 4s
    do: property set node/node-3 NodeWeight 0
    answer: any
  - at: 4s
    do: node evict node-2
    answer: any
  - at: 4s
    do: migrate vm-4
    answer: any
  - at: 4s
    do: node resume node-2
    answer: any
  - at: 4700ms
    fault: failpoint target.move.before-persist terms=2*cancel for=500ms
  - at: 5800ms
    do: node pause node-1
    answer: any
