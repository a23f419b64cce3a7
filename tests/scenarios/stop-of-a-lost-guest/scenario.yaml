failsim: 2
seed: 119305926023560
nodes: 5
profile: 2019
settings: {DefaultBootTime: 0, RebootTime: 0, ReportDeadComputers: 1, SameSubnetDelay: 250, SameSubnetThreshold: 4}
network: {delay: 200us..18ms, loss: 1.9%, duplicate: 1.5%}
disk: {sync: 100us..12ms}
guest-quantum: 100ms
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 672KiB/s, working-set: 768KiB, pattern: sequential, owner: node-5}
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: property set group/vm-1 Priority 3000
    answer: any
  - at: 270ms
    do: migrate vm-1 --to node-2
    answer: any
  - at: 380ms
    do: property set cluster ResiliencyDefaultPeriod 2
    answer: any
  - at: 1100ms
    fault: disk-stall node-4 for=500ms
  - at: 1600ms
    do: group online shop
    answer: any
  - at: 1800ms
    do: vm create vm-1
    answer: any
  - at: 1900ms
    fault: volume-stall for=1422ms
  - at: 1900ms
    do: migrate vm-1
    answer: any
  - at: 2054ms
    do: migrate vm-1 --downtime-limit 461ms --max-rounds 10 --to node-2
    answer: any
  - at: 2085ms
    do: migrate vm-1 --downtime-limit 380ms --max-rounds 17 --to node-1
    answer: any
  - at: 2117ms
    do: migrate cancel vm-1
    answer: any
  - at: 2490ms
    do: migrate vm-1 --downtime-limit 102ms --max-rounds 5 --timeout 12456ms --to node-5
    answer: any
  - at: 2524ms
    do: migrate vm-1 --bandwidth 28672KiB/s --downtime-limit 246ms --max-rounds 2 --to node-3 --verify before-resume
    answer: any
  - at: 2952ms
    do: vm shutdown vm-1
    answer: any
  - at: 4384ms
    fault: disk-swap node-5,node-1 for=1458ms
  - at: 5697ms
    do: property set vm/vm-1 MigrationState 0
    answer: any
  - at: 5710500us
    do: group offline shop
    answer: any
  - at: 5969500us
    do: group online shop
    answer: any
  - at: 5995ms
    do: vm create vm-1 --dirty-rate 32KiB/s --memory 512KiB --pattern hot-set --start --working-set 128KiB
    answer: any
  - at: 6157500us
    do: resource fail site
    answer: any
  - at: 6190ms
    do: vm start vm-1
    answer: any
  - at: 6390ms
    do: migrate vm-1 --bandwidth 28672KiB/s --downtime-limit 74ms --max-rounds 12 --to node-5
    answer: any
  - at: 6474ms
    do: migrate vm-1 --bandwidth 20480KiB/s --downtime-limit 247ms --max-rounds 8 --to node-5
    answer: any
  - at: 6576ms
    fault: kill owner(vm-1) for=6s
  - at: 6809ms
    do: migrate vm-1 --bandwidth 20480KiB/s --downtime-limit 485ms --max-rounds 2 --to node-2
    answer: any
  - at: 7227ms
    do: migrate vm-1 --bandwidth 4096KiB/s --downtime-limit 34ms --max-rounds 12 --timeout 1866ms --to node-4
    answer: any
  - at: 7589ms
    do: migrate vm-1 --bandwidth 512KiB/s --downtime-limit 20ms --max-rounds 3 --on-no-convergence post-copy --to node-3 --verify before-resume
    answer: any
  - at: 7730ms
    do: migrate vm-1 --bandwidth 1536KiB/s --downtime-limit 20ms --max-rounds 4 --on-no-convergence post-copy --to node-5 --verify before-resume
    answer: any
  - at: 7827ms
    do: migrate vm-1 --bandwidth 32768KiB/s --downtime-limit 98ms --max-rounds 2 --to node-2
    answer: any
  - at: 7995ms
    do: migrate vm-1 --bandwidth 4096KiB/s --downtime-limit 497ms --max-rounds 15 --to node-5
    answer: any
  - at: 8421ms
    do: migrate vm-1 --downtime-limit 371ms --max-rounds 3 --to node-4 --verify before-resume
    answer: any
  - at: 8637ms
    do: migrate vm-1 --bandwidth 28672KiB/s --downtime-limit 333ms --max-rounds 8 --timeout 6673ms --to node-2
    answer: any
  - at: 8992ms
    do: vm start vm-1
    answer: any
  - pause: 20s
reactions:
  - when: migration(vm-1).state == DataTransfer
    do: migrate cancel vm-1
    answer: any
  - when: cluster.leader != none
    after: 82ms
    times: 3
    fault: link-hold all->leader for=7743ms
  - when: vm(vm-1).state == Running
    after: 145ms
    times: 4
    fault: link-cut leader->volume for=295ms
