failsim: 2
seed: 264190386805408
nodes: 5
profile: 2016
node-memory: 1544MiB
settings: {ClusterGroupWaitDelay: 2, MaximumParallelMigrations: 2, QuarantineDuration: 2, RebootTime: 1500, ResiliencyDefaultPeriod: 2, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..9ms, loss: 2.7%, duplicate: 1.5%, rate: 329MiB/s}
disk: {sync: 100us..9ms}
guest-quantum: 20ms
compact-every: 25
vms:
  vm-1: {memory: 512KiB, dirty-rate: 512KiB/s, working-set: 512KiB, pattern: sequential}
  vm-2: {memory: 1536KiB, dirty-rate: 48KiB/s, working-set: 384KiB, pattern: sequential, fill: zero, owner: node-5}
  vm-3: {memory: 640MiB, dirty-rate: 1600MiB/s, working-set: 320MiB, pattern: sequential, modelled: true, owner: node-5}
writers: 1
recovery: 200s
virtual-only: true
steps:
  - at: 0s
    do: vm set vm-3 --clustered off
    answer: any
  - at: 0s
    do: vm set vm-1 --clustered off
    answer: any
  - at: 0s
    do: volume add data
    answer: any
  - at: 569ms
    fault: isolate owner(vm-3) for=6704ms
  - at: 1245ms
    do: vm turn-off vm-2
    answer: any
  - at: 2887ms
    fault: link-cut node-4->volume for=3971ms
  - at: 6243ms
    fault: link-cut volume->node-1 for=1666ms
  - at: 7866ms
    fault: link-cut node-5->volume for=133ms
  - at: 8155ms
    do: node stop node-1 --service
    answer: any
  - at: 8316ms
    do: vm start vm-2
    answer: any
  - at: 17385ms
    do: volume online data
    answer: any
