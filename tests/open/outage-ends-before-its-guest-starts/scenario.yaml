failsim: 2
seed: 107384016095995
nodes: 2
settings: {NetworkCount: 2, RebootTime: 1500, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..22ms}
vms:
  vm-1: {memory: 1MiB, dirty-rate: 896KiB/s, working-set: 1MiB, pattern: sequential, fill: zero}
  vm-2: {memory: 512KiB, dirty-rate: 112KiB/s, working-set: 128KiB, fill: zero}
  vm-3: {memory: 384MiB, dirty-rate: 24MiB/s, working-set: 96MiB, pattern: sequential, fill: zero, modelled: true, owner: node-1}
writers: 2
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: vm set vm-2 --clustered off
    answer: any
  - at: 0s
    do: vm set vm-3 --clustered off
    answer: any
  - at: 0s
    do: volume add data
    answer: any
  - at: 0s
    do: volume add logs
    answer: any
  - at: 20ms
    do: disk create 'C:\ClusterStorage\Volume1\disk-0.vhdx'
    answer: any
  - at: 30ms
    do: drive add vm-2
    answer: any
  - at: 40ms
    do: disk create 'C:\ClusterStorage\data\parent.vhdx'
    answer: any
  - at: 50ms
    do: disk create 'C:\ClusterStorage\Volume1\disk-1.vhdx'
    answer: any
  - at: 60ms
    do: drive add vm-2
    answer: any
  - at: 70ms
    do: disk create 'C:\ClusterStorage\data\disk-2.vhdx'
    answer: any
  - at: 80ms
    do: drive add vm-2
    answer: any
  - at: 80ms
    do: vm set vm-2
    answer: any
  - at: 90ms
    do: switch add LAN
    answer: any
  - at: 100ms
    do: property set switch/node-1/LAN NetAdapters network-1
    answer: any
  - at: 100ms
    do: property set switch/node-2/LAN NetAdapters network-1
    answer: any
  - at: 100ms
    do: adapter set vm-1
    answer: any
  - at: 100ms
    do: adapter set vm-2
    answer: any
  - at: 140ms
    do: adapter set vm-3
    answer: any
  - at: 150ms
    do: group create portal
    answer: any
  - at: 160ms
    do: resource add address-portal --group portal
    answer: any
  - at: 170ms
    do: property set resource/address-portal Network network-1
    answer: any
  - at: 180ms
    do: property set resource/address-portal RestartThreshold 1
    answer: any
  - at: 190ms
    do: resource online address-portal
    answer: any
  - at: 400ms
    do: vm turn-off vm-1
    answer: any
  - at: 700ms
    do: vm start vm-3
    answer: any
  - at: 780ms
    fault: service-crash node-2 evidence=silent for=5ms
  - at: 784ms
    do: node restart node-2
    answer: any
  - at: 1s
    do: vm set vm-2 --clustered off
    answer: any
  - at: 1100ms
    fault: link-cut node-1<->node-2 for=2332ms
  - at: 1400ms
    do: vm delete vm-1
    answer: any
  - at: 2s
    do: property set cluster MaximumParallelMigrations 2
    answer: any
  - at: 2s
    do: vm resume vm-1
    answer: any
  - at: 3s
    do: time advance 10s
    answer: any
  - at: 3s
    do: vm create vm-3
    answer: any
  - at: 3s
    do: vm start vm-2
    answer: any
  - at: 3160ms
    fault: freeze node-1 for=2419ms
  - at: 3800ms
    do: checkpoint delete vm-1
    answer: any
  - at: 4s
    do: vm set vm-3
    answer: any
  - at: 4s
    do: property set vm/vm-1 MigrationState 0
    answer: any
  - at: 5s
    do: vm set vm-2 --start-action start
    answer: any
  - at: 5s
    do: vm start vm-1
    answer: any
  - at: 5s
    do: node restart node-2 --force --no-wait
    answer: any
  - at: 5s
    do: checkpoint create vm-3
    answer: any
  - at: 5s
    do: property set vm/vm-2 MigrationState 5
    answer: any
  - at: 5s
    do: vm set vm-2
    answer: any
  - at: 6s
    do: vm start vm-3
    answer: any
  - at: 6s
    fault: stutter node-1 for=500ms
  - at: 6300ms
    do: property set cluster MaximumParallelMigrations 2
    answer: any
  - at: 6400ms
    do: vm start vm-2
    answer: any
  - at: 6500ms
    fault: reboot-slow node-2 by=2816ms for=2s
  - at: 6500ms
    do: vm start vm-1
    answer: any
  - at: 6600ms
    do: adapter remove vm-3
    answer: any
  - at: 7200ms
    do: vm shutdown vm-1
    answer: any
  - at: 7550ms
    do: adapter add vm-3
    answer: any
  - at: 8s
    do: vm start vm-3
    answer: any
  - at: 8s
    do: vm set vm-3
    answer: any
  - at: 9s
    do: vm start vm-2
    answer: any
  - at: 9s
    do: migrate vm-3
    answer: any
  - at: 9s
    do: vm create vm-1
    answer: any
  - at: 9s
    do: vm save vm-2
    answer: any
  - at: 10s
    do: migrate vm-2
    answer: any
  - at: 10s
    do: drive remove vm-1
    answer: any
  - at: 10s
    do: job request-state-change job(vm-2) 3
    answer: any
  - at: 10s
    do: drive add vm-1
    answer: any
  - at: 10s
    do: volume offline data
    answer: any
  - at: 12s
    do: vm start vm-1
    answer: any
  - at: 12s
    do: migrate vm-3
    answer: any
  - at: 12s
    fault: link-cut node-2->node-1 for=4011ms
  - at: 12s
    do: vm set vm-2
    answer: any
  - at: 12s
    do: node restart node-1
    answer: any
  - at: 12s
    do: property set vm/vm-3 MigrationState 0
    answer: any
  - at: 12s
    do: vm set vm-2
    answer: any
  - at: 12s
    do: property set cluster MaximumParallelMigrations 2
    answer: any
  - at: 12s
    do: vm create vm-1
    answer: any
  - at: 13s
    do: vm pause vm-3
    answer: any
  - at: 13s
    do: vm start vm-3
    answer: any
  - at: 14s
    fault: service-no-start node-1 for=5s
  - at: 17s
    do: vm set vm-2
    answer: any
  - at: 17s
    do: vm start vm-1
    answer: any
  - at: 17s
    do: drive remove vm-1
    answer: any
  - at: 17s
    do: vm set vm-2
    answer: any
  - at: 18s
    do: volume online data
    answer: any
  - at: 18s
    do: vm turn-off vm-3
    answer: any
  - at: 18s
    do: vm start vm-3
    answer: any
  - at: 18s
    do: vm set vm-3
    answer: any
  - at: 18s
    fault: isolate node-2 for=6732ms
  - at: 19s
    do: property set vm/vm-2 MigrationState 4
    answer: any
  - at: 19800ms
    do: node restart node-2 --delay 2s --force
    answer: any
  - at: 20s
    do: migrate vm-3
    answer: any
  - at: 20s
    do: vm create vm-2
    answer: any
  - at: 20s
    do: vm shutdown vm-2
    answer: any
  - at: 20s
    do: vm start vm-1
    answer: any
  - at: 20s
    do: vm start vm-3
    answer: any
  - at: 21s
    do: vm create vm-3
    answer: any
  - at: 21s
    do: group online vm-3
    answer: any
  - at: 21s
    do: vm save vm-3
    answer: any
  - at: 22s
    do: vm set vm-2
    answer: any
  - at: 22s
    do: migrate vm-2
    answer: any
  - at: 22s
    do: vm start vm-3
    answer: any
  - at: 23s
    do: vm start vm-1
    answer: any
  - at: 23s
    do: vm set vm-3
    answer: any
  - at: 23s
    do: vm save vm-2
    answer: any
  - at: 24s
    do: vm set vm-2
    answer: any
  - at: 24s
    do: property set vm/vm-1 OfflineAction 3
    answer: any
  - at: 24s
    do: volume rename Volume1
    answer: any
  - at: 25s
    do: vm create vm-2
    answer: any
  - at: 25s
    do: migrate vm-3
    answer: any
  - at: 25s
    do: vm rename vm-3
    answer: any
  - at: 25s
    do: vm shutdown vm-2
    answer: any
  - at: 28s
    do: vm start vm-2
    answer: any
