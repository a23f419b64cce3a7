failsim: 1
seed: 163253613758917
nodes: 6
settings: {SameSubnetDelay: 250, SameSubnetThreshold: 6}
network: {delay: 200us..8ms, loss: 1.4%, duplicate: 0.5%}
disk: {sync: 100us..15ms}
guest-quantum: 100ms
pace: quick
vms:
  vm-1: {memory: 1536KiB, dirty-rate: 576KiB/s, working-set: 1536KiB, pattern: sequential, fill: zero, owner: node-5, start: false}
recovery: 0s
virtual-only: true
steps:
  - at: 1514ms
    fault: isolate node-2 for=1675ms
  - at: 4s
    do: resource online wheel
    answer: any
  - at: 5160ms
    do: migrate cancel vm-1
    answer: any
  - at: 5200ms
    do: property set group/vm-1 FailoverThreshold 1
    answer: any
  - at: 6s
    do: migrate vm-1 --to node-5
    answer: any
  - at: 7s
    fault: kill node-1 evidence=silent for=1s
  - at: 7s
    fault: kill node-2 evidence=silent for=500ms
  - at: 7260ms
    fault: kill node-3 evidence=silent for=5ms
  - at: 7260ms
    fault: kill node-4 evidence=silent for=1s
  - at: 7260ms
    fault: kill node-5 evidence=silent for=20ms
  - at: 7260ms
    fault: kill node-6 evidence=silent for=1s
  - at: 9s
    do: property set cluster RootMemoryReserved 1025
    answer: any
  - at: 10041ms
    fault: link-cut all->node-3 class=heartbeat for=500ms
  - at: 10095ms
    do: migrate vm-1 --bandwidth 26624KiB/s --downtime-limit 189ms --max-rounds 4 --to node-3 --verify before-resume
    answer: any
  - at: 10222ms
    do: vm start vm-1
    answer: any
  - at: 10582ms
    fault: isolate node-3 for=2861ms
  - at: 10800ms
    fault: kill owner(vm-1) for=6s
  - at: 12690ms
    do: migrate vm-1 --bandwidth 18432KiB/s --downtime-limit 83ms --max-rounds 8 --timeout 4804ms --to node-5 --verify before-resume
    answer: any
  - at: 13181ms
    do: migrate vm-1 --bandwidth 6144KiB/s --downtime-limit 378ms --max-rounds 1 --to node-4
    answer: any
  - at: 13451ms
    do: group offline vm-1
    answer: any
  - at: 17677ms
    do: group online vm-1
    answer: any
reactions:
  - when: migration(vm-1).state == Setup
    do: migrate cancel vm-1
    answer: any
  - when: migration(vm-1).state == Move
    after: 10ms
    times: 2
    fault: kill source(vm-1) for=717ms
