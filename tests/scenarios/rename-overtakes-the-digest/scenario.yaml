failsim: 2
seed: 59428286874127
nodes: 5
settings: {LogElectionTimeout: 1500, RebootTime: 1500, SameSubnetDelay: 250, SameSubnetThreshold: 6}
network: {delay: 200us..23ms, loss: 0.5%, duplicate: 1.6%, rate: 554MiB/s}
disk: {sync: 100us..16ms}
guest-quantum: 20ms
vms:
  vm-1: {memory: 512KiB, dirty-rate: 224KiB/s, working-set: 256KiB, pattern: hot-set}
  vm-2: {dirty-rate: 128MiB/s, working-set: 128MiB, modelled: true}
writers: 2
virtual-only: true
steps:
  - at: 325ms
    do: vm start vm-2
    answer: any
  - at: 1045ms
    do: migrate vm-2 --downtime-limit 20ms --max-rounds 1 --on-no-convergence post-copy --to node-4
    answer: any
  - at: 1218ms
    do: checkpoint create vm-1 --name one
    answer: any
  - at: 1336ms
    do: volume rename Volume1 --to first
    answer: any
  - at: 1528ms
    do: vm turn-off vm-2
    answer: any
  - at: 1530ms
    fault: reboot-slow node-3 by=552ms for=200ms
  - at: 1533ms
    do: node restart node-3
    answer: any
  - at: 1573ms
    do: migrate vm-2
    answer: any
  - at: 2145ms
    do: network rename network-1
    answer: any
  - at: 2190ms
    do: vm set vm-2
    answer: any
  - at: 2845ms
    do: drive add vm-2
    answer: any
  - at: 3350ms
    do: adapter add vm-1
    answer: any
  - at: 4143ms
    fault: isolate node-1 for=2263ms
  - at: 4300ms
    do: adapter remove vm-2
    answer: any
  - at: 4528ms
    do: vm create vm-1
    answer: any
  - at: 4757ms
    do: vm start vm-2
    answer: any
  - at: 4811ms
    do: vm create vm-1 --dirty-rate 0B/s --fill zero --memory 512KiB --start --working-set 256KiB
    answer: any
  - at: 5336ms
    do: vm rename vm-2 --to other-vm-2
    answer: any
  - at: 5398ms
    do: migrate vm-1 --bandwidth 14336KiB/s --downtime-limit 232ms --max-rounds 14 --to node-5
    answer: any
  - at: 5422ms
    do: checkpoint restore vm-2 --name one
    answer: any
  - at: 5737ms
    fault: service-no-start node-4 for=5960ms
  - at: 5737ms
    do: node restart node-4 --delay 2s --force
    answer: any
  - at: 6242ms
    do: vm pause vm-2
    answer: any
  - at: 6357ms
    do: migrate cancel vm-1
    answer: any
  - at: 6453ms
    do: vm start vm-1
    answer: any
  - at: 6981ms
    do: checkpoint delete vm-1 --name one
    answer: any
  - at: 6982ms
    do: vm rename vm-1 --to other-vm-1
    answer: any
  - at: 7065ms
    fault: disk-slow node-5 min=369ms max=432ms for=1795ms
  - at: 7878ms
    do: vm rename other-vm-2 --to vm-2
    answer: any
  - at: 9252ms
    do: migrate vm-2 --downtime-limit 20ms --max-rounds 1 --on-no-convergence post-copy --to node-1 --verify before-resume
    answer: any
  - at: 10096ms
    fault: reboot-slow node-4 by=3568ms for=1710ms
  - at: 10096ms
    do: node restart node-4 --no-wait
    answer: any
  - at: 10131ms
    do: migrate vm-2 --downtime-limit 20ms --max-rounds 2 --on-no-convergence post-copy --to node-1 --verify before-resume
    answer: any
  - at: 10866ms
    do: migrate vm-2 --downtime-limit 401ms --max-rounds 2 --to node-5
    answer: any
  - at: 11083ms
    do: vm rename vm-2 --to other-vm-2
    answer: any
  - at: 11261ms
    do: disk create b.vhdx --fixed --size 4MiB
    answer: any
  - at: 11272ms
    do: vm create vm-1 --dirty-rate 192KiB/s --fill zero --memory 512KiB --pattern hot-set --start --working-set 256KiB
    answer: any
  - at: 11318ms
    fault: service-no-start node-1 for=8804ms
  - at: 11318ms
    do: node restart node-1 --force --no-wait
    answer: any
  - at: 12416ms
    do: adapter remove vm-2 --slot 1
    answer: any
  - at: 12602ms
    fault: disk-slow node-2 min=520ms max=643ms for=533ms
  - at: 13676ms
    fault: isolate node-5 for=6006ms
  - at: 14838ms
    do: vm rename other-vm-2 --to vm-2
    answer: any
