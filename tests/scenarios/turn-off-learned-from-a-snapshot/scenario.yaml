failsim: 2
seed: 165016590442548
nodes: 3
node-memory: 1032MiB
settings: {CrossSiteDelay: 500, CrossSiteThreshold: 6, MaximumParallelMigrations: 3, NetworkCount: 1, SameSubnetDelay: 250, SameSubnetThreshold: 3, SiteCount: 2, SiteLatency: 0}
network: {delay: 200us..23ms, rate: 226MiB/s}
disk: {sync: 100us..10ms}
guest-quantum: 20ms
compact-every: 25
vms:
  vm-1: {memory: 1MiB, dirty-rate: 384KiB/s, working-set: 1MiB, pattern: sequential}
writers: 1
recovery: 200s
virtual-only: true
steps:
  - at: 0s
    do: property set cluster DynamicQuorum 1
    answer: any
  - at: 0s
    do: quorum set --witness share
    answer: any
  - at: 0s
    do: volume add fast
    answer: any
  - at: 0s
    do: property set volume/Volume1 Speed 3
    answer: any
  - at: 0s
    do: property set volume/fast PauseTime 442
    answer: any
  - at: 0s
    do: property set vm/vm-1 BootTime 1612
    answer: any
  - at: 0s
    do: property set vm/vm-1 ShutdownTime 1607
    answer: any
  - at: 0s
    do: property set vm/vm-1 ShutdownTimeout 1456
    answer: any
  - at: 0s
    do: property set vm/vm-1 ShutdownBlocked 1
    answer: any
  - at: 0s
    do: property set vm/vm-1 HeartbeatTimeout 925
    answer: any
  - at: 0s
    do: property set vm/vm-1 CheckHeartbeat 0
    answer: any
  - at: 0s
    do: property set vm/vm-1 CheckApplicationHealth 1
    answer: any
  - at: 0s
    do: property set vm/vm-1 ShutdownAction 0
    answer: any
  - at: 0s
    do: property set vm/vm-1 OfflineAction 2
    answer: any
  - at: 0s
    do: property set vm/vm-1 UndoAction 1
    answer: any
  - at: 0s
    do: property set vm/vm-1 DiskSize 3
    answer: any
  - at: 437ms
    do: vm start vm-1
    answer: any
  - at: 738ms
    do: vm save vm-1
    answer: any
  - at: 1273ms
    do: vm start vm-1
    answer: any
  - at: 1284ms
    do: quorum set --witness share
    answer: any
  - at: 1478ms
    fault: power-off site-1 evidence=silent for=7654ms
  - at: 1648ms
    do: node add node-4
    answer: any
  - at: 1694ms
    do: migrate cancel vm-1
    answer: any
  - at: 1725ms
    do: group offline vm-1
    answer: any
  - at: 1884ms
    do: property set group/vm-1 PreferredSite site-2
    answer: any
  - at: 2212ms
    do: migrate cancel vm-1
    answer: any
  - at: 2232ms
    do: volume online fast
    answer: any
  - at: 2400ms
    do: vm turn-off vm-1
    answer: any
  - at: 2482ms
    fault: link-cut node-1->node-2 network=1 for=8424ms
  - at: 2540ms
    do: volume move Volume1
    answer: any
  - at: 3005ms
    do: vm resume vm-1
    answer: any
  - at: 3073ms
    do: migrate vm-1 --max-rounds 2 --to node-4
    answer: any
  - at: 3124ms
    do: property set node/node-4 NodeWeight 0
    answer: any
  - at: 3214ms
    do: group offline vm-1
    answer: any
  - at: 3299ms
    do: vm start vm-1
    answer: any
  - at: 3329ms
    do: vm save vm-1
    answer: any
  - at: 3375ms
    do: vm start vm-1
    answer: any
  - at: 3917ms
    do: vm pause vm-1
    answer: any
  - at: 3969ms
    do: node kill share-witness
    answer: any
  - at: 4117ms
    do: vm resume vm-1
    answer: any
  - at: 4158ms
    do: guest fail-application vm-1
    answer: any
  - at: 4459ms
    do: property set vm/vm-1 MigrationState 4
    answer: any
  - at: 4510ms
    do: property set node/node-3 NodeWeight 0
    answer: any
  - at: 4743ms
    do: property set vm/vm-1 OfflineAction 2
    answer: any
  - at: 4745ms
    do: node start share-witness
    answer: any
  - at: 4879ms
    do: property set vm/vm-1 Undoable 1
    answer: any
  - at: 5260ms
    do: vm shutdown vm-1
    answer: any
  - at: 5410ms
    do: vm start vm-1
    answer: any
  - at: 5470ms
    do: property set vm/vm-1 Undoable 1
    answer: any
  - at: 5546ms
    do: vm turn-off vm-1
    answer: any
  - at: 5850ms
    do: property set node/node-4 NodeWeight 1
    answer: any
  - at: 5898ms
    do: migrate cancel vm-1
    answer: any
  - at: 6034ms
    do: node add node-5
    answer: any
  - at: 6413ms
    do: vm start vm-1
    answer: any
  - at: 6612ms
    do: property set node/node-3 NodeWeight 1
    answer: any
  - at: 6642ms
    do: migrate cancel vm-1
    answer: any
  - at: 6703ms
    do: migrate cancel vm-1
    answer: any
  - at: 6867ms
    do: vm pause vm-1
    answer: any
  - at: 7095ms
    do: vm start vm-1
    answer: any
  - at: 7196ms
    do: quorum set --witness none
    answer: any
  - at: 7513ms
    do: vm reset vm-1
    answer: any
  - at: 7568ms
    do: property set vm/vm-1 MigrationState 4
    answer: any
  - at: 7675ms
    fault: stutter node-2 for=2311ms
  - at: 7802ms
    do: vm start vm-1
    answer: any
  - at: 7870ms
    do: migrate vm-1 --max-rounds 2 --to node-5
    answer: any
  - at: 7908ms
    do: guest fail-application vm-1
    answer: any
  - at: 7972ms
    do: vm pause vm-1
    answer: any
  - at: 8031ms
    do: vm save vm-1
    answer: any
  - at: 8085ms
    do: vm start vm-1
    answer: any
  - at: 8238ms
    fault: link-cut node-3<->share-witness for=5932ms
  - at: 8625ms
    do: vm resume vm-1
    answer: any
  - at: 8650ms
    do: node add node-6
    answer: any
  - at: 9053ms
    do: property set node/node-5 NodeWeight 0
    answer: any
  - at: 9085ms
    do: migrate vm-1 --max-rounds 2 --to node-6
    answer: any
  - at: 9142ms
    do: vm resume vm-1
    answer: any
  - at: 9213ms
    do: property set cluster LowerQuorumPriorityNodeId 3
    answer: any
  - at: 9742ms
    do: vm shutdown vm-1
    answer: any
  - at: 10157ms
    do: property set vm/vm-1 MaximumMemory 1
    answer: any
  - at: 10199ms
    do: vm save vm-1
    answer: any
  - at: 10309ms
    do: node pause node-5 --drain --force
    answer: any
  - at: 10573ms
    do: node evict node-5
    answer: any
  - at: 10679ms
    do: vm reset vm-1
    answer: any
  - at: 10773ms
    do: node resume node-5
    answer: any
  - at: 10884ms
    do: vm start vm-1
    answer: any
  - at: 11166ms
    do: property set node/node-6 NodeWeight 0
    answer: any
  - at: 11210ms
    fault: link-cut site-1<->site-2 for=5696ms
  - at: 11437ms
    do: vm shutdown vm-1
    answer: any
  - at: 11901ms
    do: volume online fast
    answer: any
  - at: 11942ms
    do: vm start vm-1
    answer: any
  - at: 11955ms
    do: property set volume/Volume1 RedirectedAccess 1
    answer: any
  - at: 12038ms
    do: node kill share-witness
    answer: any
  - at: 12150ms
    do: node start share-witness
    answer: any
  - at: 12274ms
    do: vm save vm-1
    answer: any
  - at: 12322ms
    do: vm shutdown vm-1
    answer: any
  - at: 12342ms
    do: node add node-7
    answer: any
  - at: 12424ms
    do: guest fail-application vm-1
    answer: any
  - at: 12705ms
    do: property set vm/vm-1 MaximumMemory 0
    answer: any
  - at: 12759ms
    do: vm pause vm-1
    answer: any
  - at: 12965ms
    do: vm shutdown vm-1
    answer: any
  - at: 13112ms
    do: node pause node-1 --drain --force
    answer: any
  - at: 13473ms
    do: vm save vm-1
    answer: any
  - at: 13743ms
    do: node evict node-1
    answer: any
  - at: 13804ms
    do: node pause node-6 --drain --force
    answer: any
  - at: 13943ms
    do: node resume node-1
    answer: any
  - at: 14060ms
    do: property set vm/vm-1 MigrationState 5
    answer: any
  - at: 14061ms
    do: node evict node-6
    answer: any
  - at: 14110ms
    do: migrate vm-1 --max-rounds 2 --to node-7
    answer: any
  - at: 14190ms
    do: property set node/node-1 NodeWeight 0
    answer: any
  - at: 14202ms
    do: property set vm/vm-1 OfflineAction 1
    answer: any
  - at: 14261ms
    do: node resume node-6
    answer: any
  - at: 14441ms
    do: vm start vm-1
    answer: any
  - at: 14652ms
    do: property set node/node-1 NodeWeight 1
    answer: any
  - at: 14716ms
    do: vm shutdown vm-1
    answer: any
  - at: 15035ms
    do: node kill share-witness
    answer: any
  - at: 15051ms
    do: migrate cancel vm-1
    answer: any
  - at: 15571ms
    do: vm start vm-1
    answer: any
  - at: 15800ms
    do: vm start vm-1
    answer: any
  - at: 15860ms
    fault: link-cut node-1<->node-2 for=5857ms
  - at: 16209ms
    do: node start share-witness
    answer: any
  - at: 16373ms
    do: vm turn-off vm-1
    answer: any
  - at: 16543ms
    do: property set cluster MaximumParallelMigrations 3
    answer: any
  - at: 16556ms
    do: property set node/node-6 NodeWeight 0
    answer: any
  - at: 16759ms
    do: vm start vm-1
    answer: any
  - at: 17271ms
    do: vm reset vm-1
    answer: any
  - at: 17761ms
    do: vm start vm-1
    answer: any
  - at: 17832ms
    do: node add node-8
    answer: any
  - at: 17883ms
    do: guest shutdown vm-1
    answer: any
reactions:
  - when: migration(vm-1).state == Move
    after: 207ms
    times: 5
    do: migrate cancel vm-1
    answer: any
