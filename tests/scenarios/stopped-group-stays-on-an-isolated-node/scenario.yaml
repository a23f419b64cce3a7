failsim: 2
seed: 188057879085020
nodes: 3
node-memory: 1544MiB
settings: {LogElectionTimeout: 125, MaximumParallelMigrations: 3, SameSubnetDelay: 250, SameSubnetThreshold: 3}
network: {delay: 200us..27ms, loss: 0.9%, duplicate: 1.7%, rate: 552MiB/s}
guest-quantum: 20ms
compact-every: 200
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 384KiB/s, working-set: 384KiB, pattern: sequential, fill: zero, owner: node-3}
  vm-2: {memory: 1MiB, dirty-rate: 2MiB/s, working-set: 512KiB, pattern: sequential, fill: zero}
  vm-3: {memory: 384MiB, dirty-rate: 768MiB/s, working-set: 384MiB, pattern: sequential, modelled: true, owner: node-3}
writers: 2
recovery: 0s
virtual-only: true
steps:
  - at: 0s
    do: quorum set --witness disk
    answer: any
  - at: 0s
    do: property set group/vm-1 Priority 3000
    answer: any
  - at: 0s
    do: property set group/vm-2 Priority 1000
    answer: any
  - at: 0s
    do: property set group/vm-3 Priority 1000
    answer: any
  - at: 0s
    do: property set cluster QuarantineDuration 16
    answer: any
  - at: 0s
    do: volume add fast
    answer: any
  - at: 0s
    do: property set volume/Volume1 Speed 2
    answer: any
  - at: 0s
    do: property set volume/fast PauseTime 590
    answer: any
  - at: 0s
    do: property set vm/vm-1 BootTime 802
    answer: any
  - at: 0s
    do: property set vm/vm-1 ShutdownTime 1038
    answer: any
  - at: 0s
    do: property set vm/vm-1 ShutdownTimeout 1500
    answer: any
  - at: 0s
    do: property set vm/vm-1 ShutdownBlocked 1
    answer: any
  - at: 0s
    do: property set vm/vm-1 DiskSize 1
    answer: any
  - at: 0s
    do: property set vm/vm-2 BootTime 952
    answer: any
  - at: 0s
    do: property set vm/vm-2 ShutdownTime 306
    answer: any
  - at: 0s
    do: property set vm/vm-2 ShutdownTimeout 708
    answer: any
  - at: 0s
    do: property set vm/vm-2 ShutdownBlocked 0
    answer: any
  - at: 0s
    do: property set vm/vm-2 HeartbeatTimeout 378
    answer: any
  - at: 0s
    do: property set vm/vm-2 CheckHeartbeat 1
    answer: any
  - at: 0s
    do: property set vm/vm-2 CheckApplicationHealth 0
    answer: any
  - at: 0s
    do: property set vm/vm-2 ShutdownAction 0
    answer: any
  - at: 0s
    do: property set vm/vm-2 OfflineAction 0
    answer: any
  - at: 0s
    do: property set vm/vm-2 UndoAction 2
    answer: any
  - at: 0s
    do: property set vm/vm-2 DiskSize 3
    answer: any
  - at: 0s
    do: property set vm/vm-3 BootTime 1048
    answer: any
  - at: 0s
    do: property set vm/vm-3 ShutdownTime 2116
    answer: any
  - at: 0s
    do: property set vm/vm-3 ShutdownTimeout 869
    answer: any
  - at: 0s
    do: property set vm/vm-3 ShutdownBlocked 1
    answer: any
  - at: 0s
    do: property set vm/vm-3 HeartbeatTimeout 205
    answer: any
  - at: 0s
    do: property set vm/vm-3 CheckHeartbeat 1
    answer: any
  - at: 0s
    do: property set vm/vm-3 CheckApplicationHealth 1
    answer: any
  - at: 0s
    do: property set vm/vm-3 ShutdownAction 1
    answer: any
  - at: 0s
    do: property set vm/vm-3 OfflineAction 3
    answer: any
  - at: 0s
    do: property set vm/vm-3 UndoAction 1
    answer: any
  - at: 257ms
    do: property set cluster ResiliencyDefaultPeriod 2
    answer: any
  - at: 1023ms
    do: group create shop
    answer: any
  - at: 1073ms
    do: resource add disk --group shop
    answer: any
  - at: 1123ms
    do: resource add site --depends-on disk --group shop
    answer: any
  - at: 1173ms
    do: property set resource/disk OnlineTime 283
    answer: any
  - at: 1223ms
    do: property set resource/disk RestartThreshold 0
    answer: any
  - at: 1249ms
    do: migrate vm-2 --downtime-limit 494ms --max-rounds 18 --to node-1
    answer: any
  - at: 1273ms
    do: property set resource/site FailingNodes node-1
    answer: any
  - at: 1323ms
    do: group online shop
    answer: any
  - at: 1616ms
    do: node kill disk-witness
    answer: any
  - at: 1930ms
    do: property set cluster GroupDependencyTimeout 3
    answer: any
  - at: 2069ms
    do: volume online Volume1
    answer: any
  - at: 2089ms
    do: property set group/vm-3 PreferredOwners node-1
    answer: any
  - at: 2098ms
    do: volume offline Volume1
    answer: any
  - at: 2109ms
    do: property set cluster QuarantineThreshold 3
    answer: any
  - at: 2115ms
    do: migrate vm-3 --downtime-limit 20ms --max-rounds 1 --on-no-convergence post-copy --to node-1
    answer: any
  - at: 2418ms
    do: property set group/vm-1 AntiAffinityClassNames sql
    answer: any
  - at: 2725250us
    do: node pause node-1 --drain --force
    answer: any
  - at: 3202ms
    do: property set vm/vm-3 MaximumMemory 0
    answer: any
  - at: 3267ms
    do: property set node/node-2 NodeWeight 0
    answer: any
  - at: 3332ms
    fault: link-delay node-3->node-2 min=263ms max=302ms class=heartbeat for=4313ms
  - at: 3519ms
    do: migrate vm-1 --bandwidth 1536KiB/s --downtime-limit 20ms --max-rounds 1 --on-no-convergence post-copy --to node-3
    answer: any
  - at: 3843ms
    do: property set group/vm-3 AntiAffinityClassNames sql
    answer: any
  - at: 3911ms
    do: node kill disk-witness
    answer: any
  - at: 3991ms
    do: quorum set --witness share
    answer: any
  - at: 4561ms
    do: node start disk-witness
    answer: any
  - at: 4637ms
    fault: link-cut node-1->node-2 class=control for=2861ms
  - at: 4905ms
    do: migrate vm-3 --downtime-limit 20ms --max-rounds 2 --on-no-convergence post-copy --to node-3 --verify before-resume
    answer: any
  - at: 5423ms
    do: node pause node-2 --drain --force
    answer: any
  - at: 5445ms
    do: vm create vm-1 --dirty-rate 256KiB/s --memory 512KiB --pattern sequential --start --working-set 512KiB
    answer: any
  - at: 6278ms
    do: vm start vm-1
    answer: any
  - at: 6459ms
    do: migrate vm-2 --bandwidth 26624KiB/s --downtime-limit 427ms --max-rounds 9 --to node-1 --verify before-resume
    answer: any
  - expect: group(shop).owner == node-3
    within: 5s
reactions:
  - when: node(node-3).state == Up
    after: 1ms
    times: 5
    fault: isolate node-3 for=5091ms survivable
